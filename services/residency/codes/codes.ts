import { randomBytes } from "node:crypto";
import { DAY_MS, later, newId } from "#backbone/basics";
import {
  CODE_LENGTH,
  type CodeDoc,
  encodeCode,
  hashCode,
  type Relation,
} from "../model.ts";

const DEFAULT_EXPIRY_DAYS = 30;

export interface CodeOptions {
  maxUses?: number;
  expiresInDays?: number;
  relation?: Relation;
}

/**
 * Generates a code with which residents can join a unit, and the document to store. The document contains only the
 * code's hash, so the code can't be shown again.
 */
export function generateCode(
  unitId: string,
  options: CodeOptions,
  createdBy: string,
  now: Date,
): { code: string; doc: CodeDoc } {
  const { maxUses = 1, expiresInDays = DEFAULT_EXPIRY_DAYS, relation } = options;
  const code = encodeCode(randomBytes(CODE_LENGTH));
  const doc: CodeDoc = {
    _id: newId(),
    unitId,
    codeHash: hashCode(code),
    ...(relation && { relation }),
    maxUses,
    uses: 0,
    expiresAt: later(now, expiresInDays * DAY_MS),
    revokedAt: null,
    createdBy,
    createdAt: now,
  };
  return { code, doc };
}

/** The maximum number of pages in a PDF of codes, which has one page for each unit. */
export const MAX_SHEET_PAGES = 500;
