import http from "node:http";
import https from "node:https";
import { createInterface } from "node:readline/promises";
import { text } from "node:stream/consumers";
import { print, printData, printError } from "../terminal/print.ts";
import { UsageError } from "../terminal/usage-error.ts";
import { indentJson } from "./indent-json.ts";

export interface HttpServer {
  /** For the prompt. */
  readonly name: string;
  readonly origin: string;
  /** For HTTPS: the certificate of the server's CA, in PEM. */
  readonly ca?: string | undefined;
  /** Headers of each request, such as the API key. */
  readonly headers: Readonly<Record<string, string>>;
}

const requestSyntax = "METHOD PATH [BODY], for example: GET /collections";

/** Sends a request, prints the response body, and returns whether the status was 2xx. */
async function sendRequest(
  { origin, headers, ca }: HttpServer,
  [method = "", path = "", ...body]: readonly string[],
): Promise<boolean> {
  if (!/^[A-Z]+$/.test(method) || !/^\/(?![/\\])/.test(path))
    throw new UsageError(`Invalid request. Use: ${requestSyntax}`);
  try {
    const content = body.join(" ");
    const options = {
      method,
      ca,
      headers: {
        ...headers,
        // Kafka Connect accepts no other type. Typesense ignores the type, also for the JSON lines of an import.
        ...(content && { "content-length": Buffer.byteLength(content), "content-type": "application/json" }),
      },
    };
    // `fetch` has no option for a CA.
    const response = await new Promise<http.IncomingMessage>((resolve, reject) => {
      (ca ? https : http)
        .request(origin + path, options, resolve)
        .on("error", reject)
        .end(content);
    });
    await printBody(response);
    const { statusCode = 0, statusMessage = "" } = response;
    if (statusCode >= 300) printError(`${statusCode} ${statusMessage}`);
    return statusCode < 300;
  } catch (cause) {
    throw new Error(`${method} ${path} got no complete answer: ${(cause as Error).message}`, { cause });
  }
}

/** Indents JSON. Passes anything else on as it arrives: an export can be larger than memory. */
async function printBody(response: http.IncomingMessage): Promise<void> {
  const isJson = response.headers["content-type"]?.startsWith("application/json");
  const parts = isJson ? [indentJson(await text(response))] : (response.setEncoding("utf8") as AsyncIterable<string>);
  let last = "\n";
  for await (last of parts) await printData(last);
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
