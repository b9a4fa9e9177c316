import { createInterface } from "node:readline/promises";
import { print, printData, printError } from "../terminal/print.ts";
import { UsageError } from "../terminal/usage-error.ts";
import { indentJson } from "./indent-json.ts";

export interface HttpServer {
  /** For the prompt. */
  readonly name: string;
  readonly origin: string;
  /** Headers of each request, such as the API key. */
  readonly headers: Readonly<Record<string, string>>;
}

const requestSyntax = "METHOD PATH [BODY], for example: GET /collections";

/** Sends a request, prints the response body, and returns whether the status was 2xx. */
async function sendRequest(
  { origin, headers }: HttpServer,
  [method = "", path = "", ...body]: readonly string[],
): Promise<boolean> {
  if (!/^[A-Z]+$/.test(method) || !/^\/(?![/\\])/.test(path))
    throw new UsageError(`Invalid request. Use: ${requestSyntax}`);
  try {
    const response = await fetch(origin + path, { method, headers, ...(body.length > 0 && { body: body.join(" ") }) });
    await printBody(response);
    if (!response.ok) printError(`${response.status} ${response.statusText}`);
    return response.ok;
  } catch (error) {
    const { message, cause } = error as Error;
    throw new Error(`${method} ${path} got no complete answer: ${cause instanceof Error ? cause.message : message}`, {
      cause: error,
    });
  }
}

/** Indents JSON. Passes anything else on as it arrives: an export can be larger than memory. */
async function printBody(response: Response): Promise<void> {
  const isJson = response.headers.get("content-type")?.startsWith("application/json");
  const parts = isJson ? [indentJson(await response.text())] : response.body?.pipeThrough(new TextDecoderStream());
  let last = "\n";
  for await (last of parts ?? []) await printData(last);
  if (!last.endsWith("\n")) await printData("\n");
}

/** Method, path and body of a line. The body keeps its spaces. */
const partsOf = (line: string): string[] => /^\s*(\S+)\s*(\S*)\s*(.*)$/s.exec(line)?.slice(1).filter(Boolean) ?? [];

/** A client of an HTTP API: sends the given request, or, without one, each line of standard input as a request. */
export async function httpClient(server: HttpServer, request: readonly string[]): Promise<number> {
  if (request.length > 0) return (await sendRequest(server, request)) ? 0 : 1;
  const input = createInterface({ input: process.stdin, output: process.stdin.isTTY ? process.stdout : undefined });
  let allSucceeded = true;
  let isOpen = process.stdin.isTTY;
  input.once("close", () => (isOpen = false));
  const prompt = () => {
    if (isOpen) input.prompt();
  };
  if (process.stdin.isTTY) print(requestSyntax);
  input.setPrompt(`${server.name}> `);
  prompt();
  for await (const line of input) {
    if (line.trim() !== "") {
      try {
        allSucceeded = (await sendRequest(server, partsOf(line))) && allSucceeded;
      } catch (error) {
        if (!(error instanceof UsageError)) throw error;
        printError(error.message);
        allSucceeded = false;
      }
    }
    prompt();
  }
  return allSucceeded || process.stdin.isTTY ? 0 : 1;
}
