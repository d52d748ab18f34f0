/**
 * Classifies a mail server's rejection as an outage (such as a wrong login), a rate limit, a rejected message, or an
 * invalid address. Servers use the code 550 for several of these, and many send no enhanced status code (RFC 3463), so
 * the response's text is checked too. An unclear case counts as an outage, because the e-mail is then retried and not
 * lost.
 */
import {
  AddressDeadError,
  ChannelUnavailableError,
  RefusedError,
  ThrottledError,
} from "../errors.ts";

export interface SmtpFailure {
  /** nodemailer's error code, such as ESOCKET. */
  code?: string;
  message?: string;
  responseCode?: number;
  /** The SMTP command that failed. */
  command?: string;
  response?: string;
}

/** How long to pause when a mail server asks us to slow down. An SMTP response does not say how long to wait. */
const THROTTLE_PAUSE_MS = 30_000;
/** The enhanced status codes (RFC 3463) that mean too many messages, connections or recipients. */
const THROTTLING_CODES = ["4.7.0", "4.5.3", "4.3.2", "4.7.28"];
/** The enhanced status codes that mean that the recipient's mailbox is unknown, moved or disabled. */
const DEAD_ADDRESS_CODES = ["5.1.1", "5.1.2", "5.1.3", "5.1.6", "5.1.10", "5.2.1"];
const DEAD_ADDRESS_PHRASES = [
  ...["no such user", "no such recipient", "no such mailbox", "does not exist"],
  ...["unknown user", "user unknown", "unknown recipient", "recipient unknown"],
  ...["user not found", "recipient not found", "mailbox not found", "user not local"],
  ...["invalid recipient", "mailbox unavailable", "mailbox name not allowed"],
];
/** The enhanced status codes that mean that the recipient's mailbox is full, or that the message is too large. */
const SIZE_LIMIT_CODES = ["5.2.2", "5.2.3", "5.3.4"];
const FULL_MAILBOX_PHRASES = ["mailbox full", "mailbox is full", "over quota"];
/**
 * The enhanced status codes of problems that affect all e-mails: our sender address, the mail server's state, our quota
 * (5.4.5 at Gmail) or our login.
 */
const OUTAGE_CODES = [
  "5.1.7",
  "5.1.8",
  "5.3.1",
  "5.3.2",
  "5.3.5",
  "5.4.5",
  "5.7.8",
  "5.7.27",
];
const OUTAGE_PHRASES = [
  ...["relay", "client host", "authenticat", "verified"],
  ...["quota", "daily", "sending limit", "rate limit", "too many messages"],
];

const COMMANDS_BEFORE_RECIPIENT = /^(CONN|EHLO|HELO|STARTTLS|AUTH|MAIL FROM)/;
const LOGGABLE_KEYWORDS = [
  ...["relay", "sender", "client host", "authentication", "not verified", "quota"],
  ...["limit", "spam", "spf", "dkim", "dmarc", "blocked", "blacklist", "greylist"],
];

export function classifySmtpFailure(failure: SmtpFailure): Error {
  const { responseCode, command, response = "" } = failure;
  if (responseCode === undefined)
    return new ChannelUnavailableError(
      `The mail server does not respond, or TLS has failed: ${maskAddresses([failure.code, failure.message].join(" "))}`,
    );
  const enhancedCode = /^\d{3}[ -]([245]\.\d{1,3}\.\d{1,3})\b/.exec(response)?.[1] ?? "";
  if (
    [421, 450, 451, 452].includes(responseCode) &&
    THROTTLING_CODES.includes(enhancedCode)
  )
    return new ThrottledError(THROTTLE_PAUSE_MS);
  const ErrorClass =
    responseCode < 500
      ? ChannelUnavailableError
      : classifyRejection(
          responseCode,
          command,
          enhancedCode,
          normalizeResponse(response),
        );
  const codes = ["SMTP", responseCode, enhancedCode, command].filter(Boolean).join(" ");
  // After `RCPT TO`, the server's response may contain the recipient's name or address, which must not be logged. So
  // from then on, the error message only repeats keywords from a fixed list.
  const cause = COMMANDS_BEFORE_RECIPIENT.test(command ?? "")
    ? maskAddresses(response)
    : LOGGABLE_KEYWORDS.filter(
        (keyword) =>
          ErrorClass === ChannelUnavailableError &&
          normalizeResponse(response).includes(keyword),
      ).join(", ");
  return new ErrorClass(cause ? `${codes}: ${cause}` : codes);
}

const maskAddresses = (text: string): string =>
  text
    .split(/\s/)
    .filter(Boolean)
    .map((word) => (word.includes("@") ? "[address]" : word))
    .join(" ")
    .slice(0, 300);

/**
 * Returns the response in lower case, without e-mail addresses and links. Otherwise an address such as
 * relay@example.com would match the keyword "relay".
 */
const normalizeResponse = (response: string): string =>
  response
    .toLowerCase()
    .split(/\s/)
    .filter((word) => !word.includes("@") && !word.includes("://"))
    .join(" ");

function classifyRejection(
  code: number,
  command: string | undefined,
  enhancedCode: string,
  text: string,
) {
  const mentionsAny = (phrases: readonly string[]): boolean =>
    phrases.some((phrase) => text.includes(phrase));
  // The code 552 means that the message is too large.
  if (command === "MAIL FROM" && code === 552) return RefusedError;
  const isRecipientCommand = command === "RCPT TO";
  // Before `RCPT TO`, the server knows neither the recipient nor the message, so neither can be the cause.
  if (!isRecipientCommand && command !== "DATA") return ChannelUnavailableError;
  // A problem with our own sender address or login affects all e-mails, so it counts as an outage. Postfix and Exim
  // report a bad sender in the same words as an unknown recipient, so this check must come before the recipient checks.
  if (
    [530, 535].includes(code) ||
    OUTAGE_CODES.includes(enhancedCode) ||
    mentionsAny(["sender"])
  )
    return ChannelUnavailableError;
  if (DEAD_ADDRESS_CODES.includes(enhancedCode)) return AddressDeadError;
  // If our own mailbox is full, Microsoft Exchange responds to `DATA` with the code for a full mailbox and the word
  // "submission". This affects all e-mails, so it counts as an outage.
  if (!isRecipientCommand && mentionsAny(["submission"])) return ChannelUnavailableError;
  if (
    SIZE_LIMIT_CODES.includes(enhancedCode) ||
    (isRecipientCommand && mentionsAny(FULL_MAILBOX_PHRASES))
  )
    return RefusedError;
  if (mentionsAny(OUTAGE_PHRASES) || !isRecipientCommand || enhancedCode !== "")
    return ChannelUnavailableError;
  return mentionsAny(DEAD_ADDRESS_PHRASES) ? AddressDeadError : ChannelUnavailableError;
}
