/** Tests the size limits for bank statements. */
import { describe, expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { unpackList } from "#shared/workers/packed";
import {
  MAX_PAYER_LENGTH,
  MAX_PAYMENT_TEXT_LENGTH,
  MAX_TRANSFERS,
  transfersInFile,
} from "../../../services/billing/documents/bank-files/import-file.ts";
import { camt, IBAN } from "../../support/camt.ts";

const statement = {
  _id: newId(),
  buildingId: newId(),
  createdAt: new Date("2026-12-31"),
};
const read = (file: string) => transfersInFile(Buffer.from(file), IBAN, statement);
const tooLargeError = (limit: number) => ({
  code: "STATEMENT_TOO_LARGE",
  message: expect.stringContaining(`more than ${limit} `),
});

describe("bank statement limits", () => {
  it.each([
    ["text", MAX_PAYMENT_TEXT_LENGTH],
    ["name", MAX_PAYER_LENGTH],
  ])(
    "accepts a %s of the maximum length, and rejects a longer one with an error that states the limit",
    async (field, limit) => {
      const file = (length: number) =>
        camt([{ amount: "1.00", [field]: "a".repeat(length) }]);
      const { transfers } = await read(file(limit));
      expect(await unpackList(transfers)).toMatchObject([{ [field]: "a".repeat(limit) }]);
      await expect(read(file(limit + 1))).rejects.toMatchObject(tooLargeError(limit));
    },
  );

  it("rejects a statement with too many payments", async () => {
    const count = MAX_TRANSFERS + 1;
    const entries = ":61:261220C1,N\n".repeat(count);
    await expect(
      read(
        `:20:S\n:25:${IBAN}\n:60F:C261219EUR0,\n${entries}:62F:C261220EUR${count},\n-\n`,
      ),
    ).rejects.toMatchObject(tooLargeError(MAX_TRANSFERS));
  });

  it("an error quotes only a short part of an invalid value", async () => {
    const error = await read(camt([{ amount: "x".repeat(50_000) }])).catch(
      (caught) => caught,
    );
    expect(error.code).toBe("STATEMENT_INVALID");
    expect(JSON.stringify([error.message, error.data]).length).toBeLessThan(2_000);
  });
});
