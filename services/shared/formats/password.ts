/**
 * Normalises passwords before hashing, because keyboards encode the same letter differently (ü as one character, or as
 * u with two dots). Follows RFC 8265 (OpaqueString), but with NFKC, because input methods produce full-width letters
 * and ligatures unintentionally.
 */

/** Matches every kind of Unicode space, such as the no-break space. Each is replaced by an ordinary space. */
const SPACE = /\p{Zs}/gu;

export const normalisePassword = (password: string): string =>
  password.replace(SPACE, " ").normalize("NFKC");
