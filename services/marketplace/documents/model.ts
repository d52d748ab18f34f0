/** Documents of providers, and the rules for their expiry. */
import type { Static } from "typebox";
import { DAY_MS, earlier } from "#backbone/basics";
import type { ResourceDoc } from "#shared/fields";
import { viewOf } from "#shared/view";
import { type DocumentKindSchema, DocumentSchema } from "./schemas.ts";

export interface DocumentDoc extends ResourceDoc {
  providerId: string;
  kind: Static<typeof DocumentKindSchema>;
  name: string;
  type: string;
  extension: string;
  bytes: number;
  /** Hexadecimal. */
  sha256: string;
  /** null: it does not expire. */
  expiresAt: Date | null;
}

const WARN_DAYS = 30;

/** The next time at which something must be done. undefined: never. */
export function dueOf(
  { expiresAt }: Pick<DocumentDoc, "expiresAt">,
  now: Date,
): Date | undefined {
  if (!expiresAt) return undefined;
  const warnAt = earlier(expiresAt, WARN_DAYS * DAY_MS);
  return warnAt > now ? warnAt : expiresAt;
}

/** A document of the same kind with a later expiry replaces it. */
export const isReplaced = (document: DocumentDoc, all: readonly DocumentDoc[]): boolean =>
  all.some(
    ({ _id, kind, expiresAt }) =>
      _id !== document._id &&
      kind === document.kind &&
      (expiresAt === null ||
        (document.expiresAt !== null && expiresAt > document.expiresAt)),
  );

export const viewDocument = viewOf(DocumentSchema);
