import { isUtf8 } from "node:buffer";
import { readFileSync } from "node:fs";

export const utf8 = "UTF-8";

/** Reads a JSON file's text. Windows PowerShell writes UTF-16, UTF-8 with a byte order mark, or its code page. */
export function readText(path: string): { readonly text: string; readonly encoding: string } {
  const bytes = readFileSync(path);
  const start = bytes.subarray(0, 4).toString("hex");
  if (/^(....)?0000/.test(start)) throw new Error("it is in UTF-32; save it as UTF-8");
  // Without a byte order mark, the zeros of the first character tell: it is ASCII.
  const narrow = isUtf8(bytes) ? utf8 : "windows-1252";
  const encoding = /^(fffe|..00)/.test(start) ? "UTF-16LE" : /^(feff|00)/.test(start) ? "UTF-16BE" : narrow;
  const text = new TextDecoder(encoding).decode(bytes);
  return { text, encoding: start.startsWith("efbbbf") ? "UTF-8 with a byte order mark" : encoding };
}
