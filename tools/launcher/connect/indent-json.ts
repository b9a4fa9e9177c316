/** An escape in a string, an empty object or array, or a character that may be part of JSON's structure. */
const token = /\\.|\{\s*\}|\[\s*\]|["{}[\],:\s]/g;

/** Changes only the white space of JSON: parsed values would have rounded integers and reordered keys. Other text stays. */
export function indentJson(text: string): string {
  try {
    JSON.parse(text);
  } catch {
    return text;
  }
  let depth = 0;
  let isInString = false;
  const newLine = (change: number) => `\n${"  ".repeat((depth += change))}`;
  return text.replace(token, (found) => {
    if (found === '"') isInString = !isInString;
    if (isInString) return found;
    if (found === "{" || found === "[") return found + newLine(1);
    if (found === "}" || found === "]") return newLine(-1) + found;
    if (found === ",") return found + newLine(0);
    return found === ":" ? ": " : found.replace(/\s/g, "");
  });
}
