/** Tests how a mail server's rejections are classified, and when an SMTP login requires TLS. */
import { describe, expect, it } from "@jest/globals";
import { getErrorCode } from "#backbone/support";
import { requireTlsForLogin } from "../../../services/notifications/channels/smtp.ts";
import { classifySmtpFailure } from "../../../services/notifications/channels/smtp-verdict.ts";

const classify = (command: string, response: string): Error =>
  classifySmtpFailure({ command, response, responseCode: Number(response.slice(0, 3)) });

describe("SMTP rejections", () => {
  it.each([
    ["RCPT TO", "550 relay not permitted"],
    ["RCPT TO", "554 5.7.1 <ann@example.com>: Relay access denied"],
    ["RCPT TO", "550 5.7.1 Unable to relay"],
    ["RCPT TO", "553 sorry, that domain isn't in my list of allowed rcpthosts"],
    ["RCPT TO", "550-Verification failed\n550-Unknown user\n550 Sender verify failed"],
    ["RCPT TO", "550 5.1.0 <we@example.com>: Sender address rejected: User unknown"],
    ["RCPT TO", "554 5.7.1 Service unavailable; Client host [192.0.2.1] blocked"],
    ["RCPT TO", "550 SMTP AUTH is required for message submission on port 587"],
    ["DATA", "550 5.4.5 Daily user sending limit exceeded."],
    ["DATA", "554 Message rejected: Email address is not verified."],
    ["DATA", "550 The from address does not match a verified Sender Identity."],
    ["DATA", "554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException"],
    [
      "DATA",
      "554 5.2.252 SendAsDenied; we@example.com not allowed to send as office@example.com",
    ],
    ["DATA", "554 Message rejected: Sending paused for this account."],
    ["DATA", "554 5.2.2 mailbox full; STOREDRV.Submission.Exception"],
    ["DATA", "550 Your account is over quota"],
    ["DATA", "554 5.7.1 Spam"],
    ["RCPT TO", "550 5.9.99 Something new"],
    ["CONN", "554 No SMTP service here"],
    ["EHLO", "550 Access denied"],
    ["STARTTLS", "502 5.5.1 Command not implemented"],
  ])("treats a rejection at %s as an outage of the channel: %s", (command, response) =>
    expect(getErrorCode(classify(command, response))).toBe("CHANNEL_AWAY"),
  );

  it.each([
    "550 5.1.1 <ann@example.com>: Recipient address rejected: User unknown in relay recipient table",
    "550 <sender@relay.example.com> User unknown",
    "550 Requested action not taken: mailbox unavailable",
  ])("disables the recipient's address after: %s", (response) =>
    expect(getErrorCode(classify("RCPT TO", response))).toBe("ADDRESS_DEAD"),
  );

  it.each(["552 5.2.2 Quota exceeded", "550 Mailbox is full"])(
    "fails only the current message, without disabling the address or channel, after: %s",
    (response) => expect(getErrorCode(classify("RCPT TO", response))).toBe("REFUSED"),
  );

  it("the error message has the codes and the cause, but not the recipient's address", () =>
    expect(classify("RCPT TO", "554 5.7.1 <ann@example.com>: Relay denied").message).toBe(
      "SMTP 554 5.7.1 RCPT TO: relay",
    ));

  it("keeps the server's text for login and connection errors, with addresses masked", () => {
    expect(
      classify("AUTH PLAIN", "535 5.7.8 we@example.com is locked").message,
    ).toContain("[address] is locked");
    expect(
      classifySmtpFailure({ code: "ESOCKET", message: "certificate has expired" })
        .message,
    ).toContain("ESOCKET certificate has expired");
  });
});

describe("SMTP login", () => {
  it.each([
    "smtp://we:s%23cret@mail.example.com:587",
    "smtp://we:s%23cret@mail.example.com?requireTLS=false&ignoreTLS=true",
    "smtp://we:s%23cret@127.0.0.1.example.com",
    "smtp://we:s%23cret@localhost?service=gmail",
  ])("requires TLS when logging in to a remote SMTP server: %s", (url) => {
    const { searchParams, password } = new URL(requireTlsForLogin(url));
    expect([searchParams.getAll("requireTLS"), password]).toEqual([["true"], "s%23cret"]);
  });

  it.each([
    "smtp://we:secret@localhost:25",
    "smtp://we:secret@127.0.0.1:25",
    "smtp://we:secret@[::1]:25",
    "smtps://we:secret@mail.example.com",
    "smtp://mail.example.com",
  ])("does not force STARTTLS for %s", (url) =>
    expect(requireTlsForLogin(url)).toBe(url),
  );
});
