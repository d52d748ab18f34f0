/** Parsers for settings. If a value is invalid, they return the default, so that all errors are reported at once. */
import { isHost, isUrl } from "#backbone/basics";

export interface SettingInput {
  /** Trimmed. undefined: not set or blank. */
  given: string | undefined;
  /** It contains only spaces, which is different from not being set. */
  isBlank: boolean;
  /** Completes "must be ..." without showing the value, which may be a secret. */
  refuse: (reason: string) => void;
}

export type Reader<T> = (asked: SettingInput) => T;

export const text =
  (fallback: string): Reader<string> =>
  ({ given = fallback }) =>
    given;

export const checked =
  (fallback: string, fits: (text: string) => boolean, reason: string): Reader<string> =>
  ({ given = fallback, refuse }) => {
    if (fits(given)) return given;
    refuse(reason);
    return fallback;
  };

export const pattern = (fallback: string, form: RegExp, reason: string): Reader<string> =>
  checked(fallback, (given) => form.test(given), reason);

/** Comma-separated. */
export const list =
  (fallback = ""): Reader<string[]> =>
  ({ given = fallback }) =>
    given.split(",").flatMap((item) => item.trim() || []);

export const words =
  (fallback: readonly string[], known: readonly string[]): Reader<string[]> =>
  ({ given, refuse }) => {
    const found = given?.split(",").map((word) => word.trim()) ?? [...fallback];
    if (found.every((word) => known.includes(word))) return found;
    refuse(`one or more of ${known.join(", ")}, separated by commas`);
    return [...fallback];
  };

/** The first value is the default. */
export const oneOf =
  <const T extends string>(values: readonly [T, ...T[]]): Reader<T> =>
  ({ given = values[0], refuse }) => {
    const found = values.find((known) => known === given);
    if (found === undefined) refuse(`one of ${values.join(", ")}`);
    return found ?? values[0];
  };

export const integer =
  (fallback: number, min: number, max: number): Reader<number> =>
  ({ given = fallback, refuse }) => {
    const number = Number(given);
    if (Number.isInteger(number) && number >= min && number <= max) return number;
    refuse(`a whole number from ${min} to ${max}`);
    return fallback;
  };

/** A number from 0 to 1. */
export const share =
  (fallback: number): Reader<number> =>
  ({ given = fallback, refuse }) => {
    const number = Number(given);
    if (number >= 0 && number <= 1) return number;
    refuse("a number from 0 to 1");
    return fallback;
  };

export const flag =
  (fallback: boolean): Reader<boolean> =>
  ({ given = String(fallback), refuse }) => {
    if (given !== "true" && given !== "false") refuse("true or false");
    return given === "true" || (given !== "false" && fallback);
  };

export const host = (fallback: string): Reader<string> =>
  checked(fallback, isHost, "an address (127.0.0.1, 0.0.0.0, ::1) or a host name");

/** `faultOf` returns the problem, if any. */
export const server =
  (fallback: string, faultOf: (url: string) => string | undefined): Reader<string> =>
  ({ given = fallback, isBlank, refuse }) => {
    const reason = isBlank
      ? "a URL, or not set: it contains only spaces"
      : faultOf(given);
    if (reason === undefined) return given;
    refuse(reason);
    return fallback;
  };

export function url(fallback: string, protocols: readonly string[]): Reader<string> {
  const starts = protocols.map((protocol) => `${protocol}//`);
  return ({ given = fallback, refuse }) => {
    if (given === "") return given;
    const begins = starts.some((start) => given.startsWith(start));
    if (begins && isUrl(given)) return given;
    refuse(
      begins && given.includes("@")
        ? "a valid URL: encode special characters in the user name and password as %xx"
        : `a URL that begins with ${starts.join(" or ")} and names a host`,
    );
    return fallback;
  };
}

/** Comma-separated. `read` returns an item in canonical form, or undefined if it is invalid. */
export const listOf =
  (
    read: (item: string) => string | undefined,
    reason: string,
    fallback = "",
  ): Reader<string[]> =>
  (asked) => {
    const found = list(fallback)(asked).map(read);
    const valid = found.filter((item) => item !== undefined);
    if (valid.length < found.length) asked.refuse(`${reason}, separated by commas`);
    return valid;
  };
