/**
 * The timer for a provider's document, such as proof of insurance. It reminds the provider 30 days before the document
 * expires, and suspends a verified provider on expiry. Neither happens if a newer document has replaced the document. A
 * document that is uploaded within its last 30 days gets no reminder.
 */

import { type JobKind, untilDone } from "#backbone";
import { fillReason, REASONS } from "#shared/reasons";
import { saveProvider } from "../providers/events.ts";
import { addObjections } from "../providers/model.ts";
import type { ProviderDoc } from "../providers/provider.ts";
import { documents, type MarketTx, providers } from "../repository.ts";
import { SYSTEM_ACTOR_ID } from "../system.ts";
import { computeTimerDate, type DocumentDoc, isReplaced } from "./model.ts";

const DOCUMENT_TIMER_JOB = "document";

interface TimerData {
  documentId: string;
}

export async function setDocumentTimer(
  tx: MarketTx,
  document: DocumentDoc,
): Promise<void> {
  const dueAt = computeTimerDate(document, tx.now);
  if (dueAt)
    await tx.reschedule({
      kind: DOCUMENT_TIMER_JOB,
      key: document._id,
      data: { documentId: document._id },
      dueAt,
    });
}

export const documentTimerJob: JobKind<"marketplace", TimerData> = {
  kind: DOCUMENT_TIMER_JOB,
  run:
    async ({ data }) =>
    async (tx) => {
      const document = await documents(tx).findOne({ _id: data.documentId });
      if (!document?.expiresAt) return;
      const { providerId, expiresAt } = document;
      const providerDocuments = await documents(tx).find({ providerId }).toArray();
      const provider = await providers(tx).findOne({ _id: providerId });
      if (!provider || isReplaced(document, providerDocuments)) return;
      if (expiresAt > tx.now) {
        publishExpiring(tx, provider, document, expiresAt);
        await setDocumentTimer(tx, document);
      } else if (provider.status === "verified") {
        const reason = fillReason(REASONS.documentExpired, document.name);
        await saveProvider(
          tx,
          provider,
          addObjections(
            provider,
            provider.buildingIds,
            { status: "suspended", reason },
            tx.now,
          ),
          SYSTEM_ACTOR_ID,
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
  const payload = {
    documentId: _id,
    providerId,
    userId,
    name,
    expiresAt: expiresAt.toISOString(),
  };
  tx.publish("provider_document.expiring", payload, { aggregateId: _id });
}
