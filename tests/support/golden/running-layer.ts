import type * as preparation from "../../../components/prepare.ts";

/** Lets later plans of this test file see a running layer with these objects, whose client `reports` has its Secret. */
export function mockRunningLayer(observed: Awaited<ReturnType<typeof preparation.prepareDataLayer>>["observed"]): void {
  const file = "../../../components/prepare.ts";
  jest.doMock(file, () => {
    const actual = jest.requireActual<typeof preparation>(file);
    const prepareDataLayer: typeof actual.prepareDataLayer = async (settings) => ({
      ...(await actual.prepareDataLayer(settings)),
      observed,
      publishedClients: ["reports"],
    });
    return { ...actual, prepareDataLayer };
  });
}
