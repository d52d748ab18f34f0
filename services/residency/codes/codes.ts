import { randomBytes } from "node:crypto";
import { DAY_MS, later, newId } from "#backbone/basics";
import {
  CODE_LENGTH,
  type CodeDoc,
  codeFrom,
  hashCode,
  type Relation,
} from "../model.ts";

const DEFAULT_DAYS = 30;

export interface CodeRules {
  maxUses?: number;
  expiresInDays?: number;
  relation?: Relation;
}

/** The code itself is returned once and not stored. */
export function makeCode(
  unitId: string,
  rules: CodeRules,
  createdBy: string,
  now: Date,
): { code: string; doc: CodeDoc } {
  const { maxUses = 1, expiresInDays = DEFAULT_DAYS, relation } = rules;
  const code = codeFrom(randomBytes(CODE_LENGTH));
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

/** Of a code sheet. */
export const MAX_PAGES = 500;
