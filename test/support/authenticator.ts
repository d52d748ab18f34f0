/** A fake WebAuthn authenticator, such as a phone with a passkey. It creates a key pair and signs challenges. */
import {
  createHash,
  generateKeyPairSync,
  type KeyObject,
  randomBytes,
  sign,
} from "node:crypto";
import { isoCBOR } from "@simplewebauthn/server/helpers";

const sha256 = (data: string | Buffer): Buffer =>
  createHash("sha256").update(data).digest();
const toBase64Url = (bytes: Buffer): string => bytes.toString("base64url");
/** These flags say that the user is present and verified, and that the data contains a new key. */
const [PRESENT_AND_VERIFIED, WITH_KEY] = [0x05, 0x40];

export class Authenticator {
  readonly id = randomBytes(32);
  readonly #key: KeyObject;
  readonly #cose: Buffer;
  readonly #rpId: string;
  readonly #origin: string;
  counter = 0;

  constructor(rpId: string, origin: string) {
    const { privateKey, publicKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
    const { x = "", y = "" } = publicKey.export({ format: "jwk" });
    const point = (part: string) => new Uint8Array(Buffer.from(part, "base64url"));
    const cose = new Map<number, number | Uint8Array<ArrayBuffer>>([
      [1, 2],
      [3, -7],
      [-1, 1],
      [-2, point(x)],
      [-3, point(y)],
    ]);
    this.#key = privateKey;
    this.#cose = Buffer.from(isoCBOR.encode(cose));
    this.#rpId = rpId;
    this.#origin = origin;
  }

  /** Returns the response to a registration challenge, like `navigator.credentials.create`. */
  create({ challenge }: { challenge: string }) {
    const length = Buffer.alloc(2);
    length.writeUInt16BE(this.id.length);
    const authData = this.#authData(
      PRESENT_AND_VERIFIED | WITH_KEY,
      Buffer.alloc(16),
      length,
      this.id,
      this.#cose,
    );
    const attestation = new Map<
      string,
      string | Map<string, never> | Uint8Array<ArrayBuffer>
    >([
      ["fmt", "none"],
      ["attStmt", new Map<string, never>()],
      ["authData", new Uint8Array(authData)],
    ]);
    const attestationObject = toBase64Url(Buffer.from(isoCBOR.encode(attestation)));
    return {
      ...this.#credentialFields(),
      response: {
        clientDataJSON: this.#encodeClientData("webauthn.create", challenge),
        attestationObject,
      },
    };
  }

  /** Returns the signed response to a login challenge, like `navigator.credentials.get`. */
  get({ challenge }: { challenge: string }) {
    this.counter += 1;
    const authData = this.#authData(PRESENT_AND_VERIFIED);
    const clientDataJSON = this.#encodeClientData("webauthn.get", challenge);
    const signed = Buffer.concat([
      authData,
      sha256(Buffer.from(clientDataJSON, "base64url")),
    ]);
    const signature = toBase64Url(sign("sha256", signed, this.#key));
    return {
      ...this.#credentialFields(),
      response: { clientDataJSON, authenticatorData: toBase64Url(authData), signature },
    };
  }

  #credentialFields() {
    const id = toBase64Url(this.id);
    return { id, rawId: id, type: "public-key", clientExtensionResults: {} };
  }

  #encodeClientData(type: string, challenge: string): string {
    return toBase64Url(
      Buffer.from(
        JSON.stringify({ type, challenge, origin: this.#origin, crossOrigin: false }),
      ),
    );
  }

  #authData(flags: number, ...key: Buffer[]): Buffer {
    const head = Buffer.alloc(5);
    head.writeUInt8(flags, 0);
    head.writeUInt32BE(this.counter, 1);
    return Buffer.concat([sha256(this.#rpId), head, ...key]);
  }
}
