/**
 * Parsers for the values of settings. A parser reports an invalid value and returns the default instead of throwing, so
 * that all invalid settings can be reported at once.
 */
import { isHost, isUrl } from "#backbone/basics";

export interface SettingInput {
  /** The setting's value, trimmed. It is undefined if the setting is not set or is blank. */
  given: string | undefined;
  /** Whether the setting is set, but contains only spaces. Some parsers reject such a value. */
  isBlank: boolean;
  /**
   * Reports the value as invalid, without throwing. `reason` completes the sentence "NAME must be …". It must not
   * include the value, which may be a secret.
   */
  refuse: (reason: string) => void;
}

export type SettingReader<T> = (input: SettingInput) => T;

export const text =
  (fallback: string): SettingReader<string> =>
  ({ given = fallback }) =>
    given;

export const validatedText =
  (
    fallback: string,
    isValid: (text: string) => boolean,
    reason: string,
  ): SettingReader<string> =>
  ({ given = fallback, refuse }) => {
    if (isValid(given)) return given;
    refuse(reason);
    return fallback;
  };

export const pattern = (
  fallback: string,
  regex: RegExp,
  reason: string,
): SettingReader<string> => validatedText(fallback, (value) => regex.test(value), reason);

/** Returns a parser for a comma-separated list of strings. */
export const list =
  (fallback = ""): SettingReader<string[]> =>
  ({ given = fallback }) =>
    given.split(",").flatMap((item) => item.trim() || []);

export const someOf =
  (
    fallback: readonly string[],
    allowedWords: readonly string[],
  ): SettingReader<string[]> =>
  ({ given, refuse }) => {
    const items = given?.split(",").map((word) => word.trim()) ?? [...fallback];
    if (items.every((word) => allowedWords.includes(word))) return items;
    refuse(`one or more of ${allowedWords.join(", ")}, separated by commas`);
    return [...fallback];
  };

/** Returns a parser that accepts one of the listed values. The first value is the default. */
export const oneOf =
  <const T extends string>(values: readonly [T, ...T[]]): SettingReader<T> =>
  ({ given = values[0], refuse }) => {
    const match = values.find((value) => value === given);
    if (match === undefined) refuse(`one of ${values.join(", ")}`);
    return match ?? values[0];
  };

export const integer =
  (fallback: number, min: number, max: number): SettingReader<number> =>
  ({ given = fallback, refuse }) => {
    const number = Number(given);
    if (Number.isInteger(number) && number >= min && number <= max) return number;
    refuse(`a whole number from ${min} to ${max}`);
    return fallback;
  };

/** Returns a parser for a number from 0 to 1. */
export const fraction =
  (fallback: number): SettingReader<number> =>
  ({ given = fallback, refuse }) => {
    const number = Number(given);
    if (number >= 0 && number <= 1) return number;
    refuse("a number from 0 to 1");
    return fallback;
  };

export const flag =
  (fallback: boolean): SettingReader<boolean> =>
  ({ given = String(fallback), refuse }) => {
    if (given !== "true" && given !== "false") refuse("true or false");
    return given === "true" || (given !== "false" && fallback);
  };

export const host = (fallback: string): SettingReader<string> =>
  validatedText(fallback, isHost, "an address (127.0.0.1, 0.0.0.0, ::1) or a host name");

/**
 * Returns a parser for the connection URL of a server.
 * @param findProblem returns what is wrong with a URL, or undefined if the URL is valid
 */
export const serverUrl =
  (
    fallback: string,
    findProblem: (url: string) => string | undefined,
  ): SettingReader<string> =>
  ({ given = fallback, isBlank, refuse }) => {
    const reason = isBlank
      ? "a URL, or not set: it contains only spaces"
      : findProblem(given);
    if (reason === undefined) return given;
    refuse(reason);
    return fallback;
  };

export function url(
  fallback: string,
  protocols: readonly string[],
): SettingReader<string> {
  const prefixes = protocols.map((protocol) => `${protocol}//`);
  return ({ given = fallback, refuse }) => {
    if (given === "") return given;
    const hasValidPrefix = prefixes.some((prefix) => given.startsWith(prefix));
    if (hasValidPrefix && isUrl(given)) return given;
    refuse(
      hasValidPrefix && given.includes("@")
        ? "a valid URL: encode special characters in the user name and password as %xx"
        : `a URL that begins with ${prefixes.join(" or ")} and names a host`,
    );
    return fallback;
  };
}

/**
 * Returns a parser for a comma-separated list whose items are validated.
 * @param parseItem returns an item in its canonical form, or undefined if the item is invalid
 */
export const parsedList =
  (
    parseItem: (item: string) => string | undefined,
    reason: string,
    fallback = "",
  ): SettingReader<string[]> =>
  (input) => {
    const items = list(fallback)(input).map(parseItem);
    const validItems = items.filter((item) => item !== undefined);
    if (validItems.length < items.length) input.refuse(`${reason}, separated by commas`);
    return validItems;
  };
