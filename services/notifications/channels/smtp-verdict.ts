/**
 * Decides whom a mail server's refusal concerns: us, the message or the address. Servers use 550 for all three, and
 * many send no enhanced code (RFC 3463), so their words count too. In doubt it is an outage, which loses nothing. Pure.
 */
import {
  AddressDeadError,
  ChannelUnavailableError,
  RefusedError,
  ThrottledError,
} from "../errors.ts";

export interface SmtpFailure {
  /** nodemailer's kind of failure, such as ESOCKET. */
  code?: string;
  message?: string;
  responseCode?: number;
  /** The SMTP command that failed. */
  command?: string;
  response?: string;
}

/** Used when a mail server asks to slow down, because it gives no time. */
const THROTTLE_MS = 30_000;
/** Too many messages, connections or recipients. */
const THROTTLED = ["4.7.0", "4.5.3", "4.3.2", "4.7.28"];
/** The mailbox is unknown, moved or disabled. */
const DEAD = ["5.1.1", "5.1.2", "5.1.3", "5.1.6", "5.1.10", "5.2.1"];
const DEAD_WORDS = [
  ...["no such user", "no such recipient", "no such mailbox", "does not exist"],
  ...["unknown user", "user unknown", "unknown recipient", "recipient unknown"],
  ...["user not found", "recipient not found", "mailbox not found", "user not local"],
  ...["invalid recipient", "mailbox unavailable", "mailbox name not allowed"],
];
/** The mailbox is full, or the message is too large. */
const NO_ROOM = ["5.2.2", "5.2.3", "5.3.4"];
const FULL_WORDS = ["mailbox full", "mailbox is full", "over quota"];
/** Our sender address, the state of the server, our quota (5.4.5 at Gmail), our login. */
const OURS = ["5.1.7", "5.1.8", "5.3.1", "5.3.2", "5.3.5", "5.4.5", "5.7.8", "5.7.27"];
const OUR_WORDS = [
  ...["relay", "client host", "authenticat", "verified"],
  ...["quota", "daily", "sending limit", "rate limit", "too many messages"],
];

const BEFORE_RECIPIENT = /^(CONN|EHLO|HELO|STARTTLS|AUTH|MAIL FROM)/;
const CAUSES = [
  ...["relay", "sender", "client host", "authentication", "not verified", "quota"],
  ...["limit", "spam", "spf", "dkim", "dmarc", "blocked", "blacklist", "greylist"],
];

export function verdictOf(failure: SmtpFailure): Error {
  const { responseCode, command, response = "" } = failure;
  if (responseCode === undefined)
    return new ChannelUnavailableError(
      `The mail server does not respond, or TLS has failed: ${maskAddresses([failure.code, failure.message].join(" "))}`,
    );
  const enhanced = /^\d{3}[ -]([245]\.\d{1,3}\.\d{1,3})\b/.exec(response)?.[1] ?? "";
  if ([421, 450, 451, 452].includes(responseCode) && THROTTLED.includes(enhanced))
    return new ThrottledError(THROTTLE_MS);
  const Verdict =
    responseCode < 500
      ? ChannelUnavailableError
      : finalVerdict(responseCode, command, enhanced, wordsOf(response));
  const codes = ["SMTP", responseCode, enhanced, command].filter(Boolean).join(" ");
  // Once the server knows the recipient, its text may name them in any form, so only our own keywords are repeated.
  const cause = BEFORE_RECIPIENT.test(command ?? "")
    ? maskAddresses(response)
    : CAUSES.filter(
        (words) =>
          Verdict === ChannelUnavailableError && wordsOf(response).includes(words),
      ).join(", ");
  return new Verdict(cause ? `${codes}: ${cause}` : codes);
}

const maskAddresses = (text: string): string =>
  text
    .split(/\s/)
    .filter(Boolean)
    .map((word) => (word.includes("@") ? "[address]" : word))
    .join(" ")
    .slice(0, 300);

/** Without addresses and links, so that relay@example.com is an address like any other. */
const wordsOf = (response: string): string =>
  response
    .toLowerCase()
    .split(/\s/)
    .filter((word) => !word.includes("@") && !word.includes("://"))
    .join(" ");

function finalVerdict(
  code: number,
  command: string | undefined,
  enhanced: string,
  text: string,
) {
  const says = (words: readonly string[]): boolean =>
    words.some((word) => text.includes(word));
  // 552: the message is too large.
  if (command === "MAIL FROM" && code === 552) return RefusedError;
  const isOfRecipient = command === "RCPT TO";
  // Until then, the server knows neither the recipient nor the message.
  if (!isOfRecipient && command !== "DATA") return ChannelUnavailableError;
  // Postfix and Exim check the sender only once they are given a recipient, and call it an unknown user too.
  if ([530, 535].includes(code) || OURS.includes(enhanced) || says(["sender"]))
    return ChannelUnavailableError;
  if (DEAD.includes(enhanced)) return AddressDeadError;
  // Exchange reports a full mailbox of the sender with the same code, after the message.
  if (!isOfRecipient && says(["submission"])) return ChannelUnavailableError;
  if (NO_ROOM.includes(enhanced) || (isOfRecipient && says(FULL_WORDS)))
    return RefusedError;
  if (says(OUR_WORDS) || !isOfRecipient || enhanced !== "")
    return ChannelUnavailableError;
  return says(DEAD_WORDS) ? AddressDeadError : ChannelUnavailableError;
}
