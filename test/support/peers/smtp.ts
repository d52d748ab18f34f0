/**
 * A real local SMTP server (smtp-server) that stores the e-mails it accepts, and rejects those that a test tells it to.
 */
import { SMTPServer } from "smtp-server";

export interface Mail {
  to: string;
  /** The complete message as it was received. */
  raw: string;
  at: number;
}

export interface SmtpAnswer {
  code: number;
  text: string;
}

export class SmtpPeer {
  readonly url: string;
  readonly mails: Mail[] = [];
  /** All recipients that clients have requested, including rejected ones. */
  readonly asked: string[] = [];
  /** The users who have logged in. The server offers no TLS. */
  readonly logins: string[] = [];
  /** Decides on each recipient. It returns the rejection, or undefined to accept. */
  onRecipient: (to: string) => SmtpAnswer | undefined = () => undefined;
  /** Decides on each complete message. It returns the rejection, or undefined to accept. */
  onMessage: (mail: Mail) => SmtpAnswer | undefined = () => undefined;
  /** If true, the server stores each message but never confirms it. */
  isSilent = false;
  readonly #server: SMTPServer;

  private constructor(server: SMTPServer, port: number) {
    this.#server = server;
    this.url = `smtp://127.0.0.1:${port}`;
  }

  static async start(): Promise<SmtpPeer> {
    let peer: SmtpPeer;
    const server = new SMTPServer({
      authOptional: true,
      disabledCommands: ["STARTTLS"],
      logger: false,
      onAuth: ({ username = "" }, _session, callback) => {
        peer.logins.push(username);
        callback(null, { user: username });
      },
      onRcptTo: ({ address }, _session, callback) => {
        peer.asked.push(address);
        callback(toSmtpError(peer.onRecipient(address)));
      },
      onData: (stream, session, callback) => {
        const pieces: Buffer[] = [];
        stream.on("data", (piece: Buffer) => pieces.push(piece));
        stream.on("end", () => {
          const to = session.envelope.rcptTo[0]?.address ?? "";
          const mail = {
            to,
            raw: Buffer.concat(pieces).toString(),
            at: performance.now(),
          };
          const refused = toSmtpError(peer.onMessage(mail));
          if (!refused) peer.mails.push(mail);
          if (!peer.isSilent) callback(refused);
        });
      },
    });
    server.on("error", () => {});
    const port = await new Promise<number>((resolve) => {
      const listening = server.listen(0, "127.0.0.1", () =>
        resolve((listening.address() as { port: number }).port),
      );
    });
    peer = new SmtpPeer(server, port);
    return peer;
  }

  to = (address: string): Mail[] => this.mails.filter((mail) => mail.to === address);

  close = (): Promise<void> =>
    new Promise((resolve) => this.#server.close(() => resolve()));
}

const toSmtpError = (answer: SmtpAnswer | undefined): Error | null =>
  answer ? Object.assign(new Error(answer.text), { responseCode: answer.code }) : null;

/** Returns the value of a header, with folded lines joined. */
export const readMailHeader = ({ raw }: Mail, name: string): string | undefined => {
  const head = raw.slice(0, raw.indexOf("\r\n\r\n")).replace(/\r\n[ \t]+/g, " ");
  return new RegExp(`^${name}: (.*)$`, "im").exec(head)?.[1]?.trim();
};

/** Returns the body of a plain-text message, decoded from base64 or quoted-printable. */
export function decodeMailText({ raw }: Mail): string {
  const body = raw.slice(raw.indexOf("\r\n\r\n") + 4);
  if (/^content-transfer-encoding: base64/im.test(raw))
    return Buffer.from(body, "base64").toString();
  if (!/^content-transfer-encoding: quoted-printable/im.test(raw)) return body;
  const joined = body.replace(/=\r\n/g, "");
  return Buffer.from(
    joined.replace(/=([0-9A-F]{2})/g, (_, hex: string) =>
      String.fromCharCode(Number.parseInt(hex, 16)),
    ),
    "latin1",
  ).toString();
}
