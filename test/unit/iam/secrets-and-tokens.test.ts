/** Tests encrypted secrets and the tokens in e-mailed links. */
import { describe, expect, it } from "@jest/globals";
import {
  buildEmailToken,
  confirmAddress,
  readEmailToken,
} from "../../../services/iam/accounts/email-change.ts";
import {
  buildInvitationToken,
  readInvitationToken,
} from "../../../services/iam/invitations/token.ts";
import { SecretCipher } from "../../../services/iam/second-factor/sealer.ts";

const [A, B] = [
  "01932b6e-7c00-7000-8000-000000000001",
  "01932b6e-7c00-7000-8000-000000000002",
] as const;
const keys = {
  computeHmac: (purpose: string, id: string) =>
    Buffer.from(`${purpose}:${id}:secret`).toString("base64url"),
};

describe("encrypted secrets", () => {
  const sealer = new SecretCipher(Buffer.from("a key"));
  it("a secret decrypts only with the same key and owner, tampering is detected, and each encryption differs", () => {
    const sealed = sealer.encrypt("JBSWY3DPEHPK3PXP", A);
    expect(sealer.decrypt(sealed, A)).toBe("JBSWY3DPEHPK3PXP");
    expect(sealer.encrypt("JBSWY3DPEHPK3PXP", A)).not.toBe(sealed);
    expect(() => sealer.decrypt(sealed, B)).toThrow();
    expect(() => new SecretCipher(Buffer.from("another")).decrypt(sealed, A)).toThrow();
    const tampered = Buffer.from(sealed, "base64url");
    tampered[tampered.length - 1] = (tampered.at(-1) ?? 0) ^ 1;
    expect(() => sealer.decrypt(tampered.toString("base64url"), A)).toThrow();
  });
});

describe("tokens in e-mailed links", () => {
  it("an invitation token is valid only for its own invitation, and other tokens are rejected", () => {
    const token = buildInvitationToken(keys, A);
    expect(readInvitationToken(keys, token)).toBe(A);
    for (const invalidToken of [
      "",
      ".",
      A,
      `${B}${token.slice(36)}`,
      `${token}x`,
      token.slice(0, -1),
      buildEmailToken(keys, A, B, "old"),
    ])
      expect(() => readInvitationToken(keys, invalidToken)).toThrow(
        expect.objectContaining({ code: "INVITATION_INVALID" }),
      );
  });

  it("an address change token is bound to one user, one change, and either the old or the new address", () => {
    const token = buildEmailToken(keys, A, B, "old");
    expect(readEmailToken(keys, token)).toEqual({ userId: A, changeId: B, side: "old" });
    for (const invalidToken of [
      "",
      "...",
      token.replace(".old.", ".new."),
      token.replace(A, B),
      token.slice(0, -2),
    ])
      expect(() => readEmailToken(keys, invalidToken)).toThrow(
        expect.objectContaining({ code: "EMAIL_TOKEN_INVALID" }),
      );
  });

  it("confirming the new address twice does not count as confirming the old one", () => {
    const change = {
      id: B,
      email: "a@example.com",
      confirmed: [],
      expiresAt: new Date(0),
    };
    const afterFirstConfirmation = confirmAddress(change, "new");
    expect([
      afterFirstConfirmation.waitingFor,
      confirmAddress(afterFirstConfirmation.updatedChange, "new").waitingFor,
    ]).toEqual(["old", "old"]);
    expect(
      confirmAddress(afterFirstConfirmation.updatedChange, "old").waitingFor,
    ).toBeNull();
  });
});
