/** Reminds providers 30 days before a document expires, and suspends them on expiry unless there is a newer one. */

import { type JobKind, untilDone } from "#backbone";
import { fillReason, REASONS } from "#shared/reasons";
import { saveProvider } from "../providers/events.ts";
import { object } from "../providers/model.ts";
import type { ProviderDoc } from "../providers/provider.ts";
import { documents, type MarketTx, providers } from "../repository.ts";
import { SYSTEM } from "../system.ts";
import { type DocumentDoc, dueOf, isReplaced } from "./model.ts";

const KIND = "document";

interface Data {
  documentId: string;
}

export async function setDocumentTimer(
  tx: MarketTx,
  document: DocumentDoc,
): Promise<void> {
  const dueAt = dueOf(document, tx.now);
  if (dueAt)
    await tx.reschedule({
      kind: KIND,
      key: document._id,
      data: { documentId: document._id },
      dueAt,
    });
}

export const documentDue: JobKind<"marketplace", Data> = {
  kind: KIND,
  run:
    async ({ data }) =>
    async (tx) => {
      const document = await documents(tx).findOne({ _id: data.documentId });
      if (!document?.expiresAt) return;
      const { providerId, expiresAt } = document;
      const all = await documents(tx).find({ providerId }).toArray();
      const provider = await providers(tx).findOne({ _id: providerId });
      if (!provider || isReplaced(document, all)) return;
      if (expiresAt > tx.now) {
        publishExpiring(tx, provider, document, expiresAt);
        await setDocumentTimer(tx, document);
      } else if (provider.status === "verified") {
        const reason = fillReason(REASONS.documentExpired, document.name);
        await saveProvider(
          tx,
          provider,
          object(provider, provider.buildingIds, { status: "suspended", reason }, tx.now),
          SYSTEM,
        );
      }
    },
  ...untilDone,
};

function publishExpiring(
  tx: MarketTx,
  provider: ProviderDoc,
  { _id, name }: DocumentDoc,
  expiresAt: Date,
): void {
  const { _id: providerId, userId } = provider;
  const about = {
    documentId: _id,
    providerId,
    userId,
    name,
    expiresAt: expiresAt.toISOString(),
  };
  tx.publish("provider_document.expiring", about, { aggregateId: _id });
}
