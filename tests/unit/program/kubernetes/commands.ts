import { createHash } from "node:crypto";
import type { IncomingMessage } from "node:http";
import type { Duplex } from "node:stream";

/** A frame of a WebSocket with a message on a channel of the API server. */
const frame = (channel: number, text: string): Buffer =>
  Buffer.concat([Buffer.from([0x82, text.length + 1, channel]), Buffer.from(text)]);

/** Answers a command with "a slot", as an API server does, but not in the containers `hung` and `on-a-lost-node`. */
export function answerCommand({ url = "", headers }: IncomingMessage, socket: Duplex): void {
  const container = new URL(url, "http://any").searchParams.get("container");
  if (container === "on-a-lost-node") return;
  const key = `${headers["sec-websocket-key"] ?? ""}258EAFA5-E914-47DA-95CA-C5AB0DC85B11`;
  const accept = createHash("sha1").update(key).digest("base64");
  const protocol = "Sec-WebSocket-Protocol: v4.channel.k8s.io";
  socket.write(
    `HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Accept: ${accept}\r\n${protocol}\r\n\r\n`,
  );
  if (container === "hung") return;
  socket.write(Buffer.concat([frame(1, "a slot"), frame(3, '{"status":"Success"}')]));
  socket.once("data", () => socket.end());
}
