/** Tests the state machine of residencies, and the codes that verify them. */
import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import { normalizeTypedCode } from "#shared/formats/typed-code";
import {
  buildActiveResidencyKey,
  buildJoinRequest,
  changeStatus,
  checkCode,
  encodeCode,
  hashCode,
  listNextStatuses,
  type ResidencyStatus,
} from "../../../services/residency/model.ts";

const now = new Date("2026-03-01T10:00:00Z");
const claim = (status: ResidencyStatus = "pending") => ({
  ...buildJoinRequest("id", "user", { _id: "unit", buildingId: "house" }, "tenant", now),
  status,
});
const ALL_STATUSES = [
  "pending",
  "upcoming",
  "verified",
  "rejected",
  "ended",
  "revoked",
] as const;

describe("residency state machine", () => {
  it.each([
    ["pending", ["verified", "upcoming", "rejected", "ended"]],
    ["upcoming", ["verified", "ended", "revoked"]],
    ["verified", ["ended", "revoked"]],
    ["rejected", []],
    ["ended", []],
    ["revoked", []],
  ] as const)("the status %s can change only to %j", (from, legal) => {
    expect(listNextStatuses(from)).toEqual(legal);
    for (const to of ALL_STATUSES) {
      const applyTransition = () =>
        changeStatus(claim(from), to, { actorId: "manager" }, now);
      if ((legal as readonly string[]).includes(to))
        expect(applyTransition()).toMatchObject({ status: to, version: 2 });
      else
        expect(applyTransition).toThrow(
          expect.objectContaining({ data: { legal: [...legal] } }),
        );
    }
  });

  it("a residency blocks a second one for the same user and unit until it is ended, revoked or rejected", () => {
    const by = { actorId: "manager" };
    expect(claim().live).toBe(buildActiveResidencyKey("user", "unit"));
    const verified = changeStatus(claim(), "verified", { ...by, method: "code" }, now);
    expect(verified).toMatchObject({
      live: buildActiveResidencyKey("user", "unit"),
      method: "code",
    });
    expect(changeStatus(claim(), "upcoming", by, now)).toMatchObject({
      live: buildActiveResidencyKey("user", "unit"),
    });
    for (const to of ["ended", "revoked"] as const)
      expect(changeStatus(verified, to, by, now)).not.toHaveProperty("live");
    expect(
      changeStatus(claim(), "rejected", { ...by, reason: "unknown" }, now),
    ).not.toHaveProperty("live");
  });
});

describe("verification codes", () => {
  const code = (changes = {}) => ({
    _id: "c",
    unitId: "unit",
    codeHash: hashCode("ABCDEFGHJK"),
    maxUses: 2,
    uses: 0,
    expiresAt: new Date(now.getTime() + 1),
    revokedAt: null,
    createdAt: now,
    ...changes,
  });

  it("rejects an unknown, revoked, expired or used-up code with the matching error", () => {
    const checkResult = (doc: Parameters<typeof checkCode>[0]): string => {
      try {
        checkCode(doc, now);
        return "good";
      } catch (error) {
        return (error as { code: string }).code;
      }
    };
    expect(checkResult(code())).toBe("good");
    expect(checkResult(code({ uses: 1 }))).toBe("good");
    expect(checkResult(null)).toBe("CODE_INVALID");
    expect(checkResult(code({ revokedAt: now }))).toBe("CODE_INVALID");
    expect(checkResult(code({ expiresAt: now }))).toBe("CODE_EXPIRED");
    expect(checkResult(code({ uses: 2 }))).toBe("CODE_USED_UP");
  });

  it("a code has ten unambiguous characters, and is accepted in any letter case and with lookalike characters", async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ minLength: 10, maxLength: 16 }), (bytes) => {
        const generatedCode = encodeCode(bytes);
        expect(generatedCode).toMatch(/^[2-9A-HJKMNP-Z]{10}$/);
        const typed = ` ${generatedCode.slice(0, 5).toLowerCase()}-${generatedCode.slice(5)} `;
        // The same code typed on a Ukrainian keyboard, with the hyphen autocorrected to a dash.
        const cyrillic = typed
          .replace("-", "–")
          .replace(/[aceptyxhkmb]/gi, (letter) =>
            "асертухнкмв".charAt("aceptyxhkmb".indexOf(letter.toLowerCase())),
          );
        const arabic = typed.replace(/\d/g, (digit) =>
          "٠١٢٣٤٥٦٧٨٩".charAt(Number(digit)),
        );
        for (const variant of [typed, cyrillic, arabic])
          expect(normalizeTypedCode(variant)).toBe(generatedCode);
        expect(hashCode(cyrillic)).toBe(hashCode(generatedCode));
      }),
    );
  });
});
