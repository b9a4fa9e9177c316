import { createHash, createHmac } from "node:crypto";

export const sha256 = (text: string): string => createHash("sha256").update(text).digest("hex");

/** A digest from which only those who know the key can guess the text. */
export const keyedDigest = (key: string, text: string): string => createHmac("sha256", key).update(text).digest("hex");

/**
 * Whether a password can only be one that this program has generated, for a layer whose state is lost: 32 letters and digits.
 * Those of a hexadecimal digest or of a repeated word are at most 16 different ones.
 */
const isGenerated = (password: string): boolean => /^[A-Za-z0-9]{32}$/.test(password) && new Set(password).size > 16;

/**
 * Digest of a password for everybody who may read pods. They could guess a password that somebody has made up from its SHA-256.
 *
 * @param generated the password that was generated in the same place: the same one, or one that nobody uses
 */
export const digestOfPassword = (password: string, generated: string): string =>
  password === generated || isGenerated(password) ? sha256(password) : keyedDigest(generated, password);
