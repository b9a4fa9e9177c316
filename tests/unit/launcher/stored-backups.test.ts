import { expect, test } from "@jest/globals";
import { restrictedJobPod } from "../../../components/kubernetes/objects/pod.ts";
import { restorePod } from "../../../components/stores/typesense/backup/pods.ts";
import { listJob, type RestoreTemplate } from "../../../tools/launcher/restore/stored.ts";
import { chosenBackup } from "../../../tools/launcher/restore/typesense.ts";
import { settingsSchema } from "../../../components/settings/schema.ts";
import { typesenseTransport } from "../../../components/stores/typesense/transport.ts";

test("the Job that lists backups has the store's login, and no volume of a node", () => {
  const settings = settingsSchema.parse({
    cluster: { context: "any" },
    objectStore: {
      bucket: "backups",
      credentials: { secret: "login" },
      caSecret: "ca",
      endpoint: "https://s3.example.com",
    },
  });
  const pod = restorePod({
    settings: settings.typesense,
    objectStore: settings.objectStore as never,
    login: "login",
    transport: typesenseTransport(undefined),
    image: "typesense",
    rcloneImage: "rclone",
    pool: settings.nodePools.default,
  });
  const template = restrictedJobPod(pod);
  const cronJob = { metadata: { name: "nx-typesense-restore" }, spec: { jobTemplate: { spec: { template } } } };
  const job = listJob(cronJob as unknown as RestoreTemplate);
  expect(job).toMatchObject({
    spec: {
      template: {
        spec: {
          initContainers: [],
          containers: [{ name: "list", image: "rclone", volumeMounts: [{ name: "ca" }] }],
          volumes: [{ name: "ca" }],
        },
      },
    },
  });
  expect(JSON.stringify(job)).toContain("RCLONE_CONFIG_STORE_SECRET_ACCESS_KEY");
});

test("a restore takes the newest backup or the one that is named, and refuses another one", () => {
  const names = ["20261130T030008Z", "20261129T030007Z"];
  expect(chosenBackup(names, "latest")).toBe(names[0]);
  expect(chosenBackup(names, "20261129T030007Z")).toBe(names[1]);
  expect(() => chosenBackup(names, "20200101T000000Z")).toThrow(
    "there is no backup 20200101T000000Z. The newest are: 20261130T030008Z 20261129T030007Z. Nothing was changed.",
  );
  expect(() => chosenBackup([], "latest")).toThrow("The store has none");
});
