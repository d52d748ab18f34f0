/** The stored type of a provider's document, such as proof of insurance, and the rules for its expiry. */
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
  /** The SHA-256 hash of the file, in hexadecimal. */
  sha256: string;
  /** When the document expires, or null if it never expires. */
  expiresAt: Date | null;
}

const REMINDER_DAYS = 30;

/**
 * Returns when the document's timer must run next: 30 days before the expiry for the reminder, and then at the expiry.
 * Returns undefined if the document never expires.
 */
export function computeTimerDate(
  { expiresAt }: Pick<DocumentDoc, "expiresAt">,
  now: Date,
): Date | undefined {
  if (!expiresAt) return undefined;
  const remindAt = earlier(expiresAt, REMINDER_DAYS * DAY_MS);
  return remindAt > now ? remindAt : expiresAt;
}

/** Returns whether the provider has another document of the same kind that expires later, or never. */
export const isReplaced = (
  document: DocumentDoc,
  providerDocuments: readonly DocumentDoc[],
): boolean =>
  providerDocuments.some(
    ({ _id, kind, expiresAt }) =>
      _id !== document._id &&
      kind === document.kind &&
      (expiresAt === null ||
        (document.expiresAt !== null && expiresAt > document.expiresAt)),
  );

export const viewDocument = viewOf(DocumentSchema);
