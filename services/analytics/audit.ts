/**
 * The audit log of a building for its managers. It is derived from events, so every change is recorded, whichever
 * service made it. Unlike the event log, it is kept for good. The only free texts in it are operators' reasons.
 */
import type { EventName } from "#shared/contract";
import type { EventDoc } from "./event-doc.ts";

/** The recorded events with the payload fields that are shown. */
const SHOWN = {
  "building.created": ["name"],
  "building.updated": ["changed", "managerId"],
  "building.retired": [],
  "building.restored": [],
  "unit.created": ["unitId", "name"],
  "unit.updated": ["unitId", "name", "changed"],
  "unit.retired": ["unitId", "name"],
  "unit.restored": ["unitId", "name"],
  "unit_code.created": ["unitId", "codeId", "maxUses", "expiresAt"],
  "unit_code.revoked": ["unitId", "codeId"],
  "contact_list.updated": ["added", "changed", "removed"],
  "invitation.created": ["unitId"],
  "staff_invitation.created": ["role"],
  "manager_invitation.created": [],
  "user.role_changed": ["userId", "role", "change", "until"],
  "resident.verified": ["userId", "unitId", "relation", "method"],
  "resident.unverified": ["userId", "unitId", "reason"],
  "residency.planned": ["userId", "unitId", "relation", "from"],
  "residency.updated": ["userId", "unitId", "relation", "from", "to"],
  "payer_account.linked": ["accountId", "userId", "by"],
  "payer_account.unlinked": ["accountId", "userId", "movedTo"],
  "resource.updated": ["resourceId", "name"],
  "saga.resumed": ["subject", "reason"],
  "saga.compensated": ["subject", "reason"],
  "intervention.made": ["step", "outcome", "subject", "paymentId", "refundId", "reason"],
  "bank_account.opened": ["day", "amount", "currency"],
  "period.closed": ["periodId", "until", "warnings"],
  "statement.withdrawn": ["statementId"],
  "transfer.decided": ["transferId", "decision", "day", "amount", "currency"],
  "books.corrected": ["step", "subjectId", "amount", "currency", "day", "count"],
  "document.created": ["documentId", "title", "audience"],
  "document.revised": ["documentId", "title", "revision"],
  "document.updated": ["documentId", "title", "audience"],
  "document.deleted": ["documentId", "title"],
} as const satisfies Partial<Record<EventName, readonly string[]>>;

export interface AuditDoc {
  /** The event id, which sorts by time. */
  _id: string;
  buildingId: string;
  eventType: string;
  at: Date;
  actorId: string | null;
  detail: Record<string, unknown>;
}

/** @returns an entry for each relevant event of a building */
export const auditDocs = (docs: readonly EventDoc[]): AuditDoc[] =>
  docs.flatMap(({ _id, eventType, buildingId, timestamp: at, actorId, payload }) => {
    const shown: readonly string[] | undefined = (
      SHOWN as Record<string, readonly string[]>
    )[eventType];
    if (!Array.isArray(shown) || buildingId === null) return [];
    const all = JSON.parse(payload) as Record<string, unknown>;
    const detail = Object.fromEntries(
      shown.filter((field) => field in all).map((field) => [field, all[field]]),
    );
    const by = typeof all.actorId === "string" ? all.actorId : actorId;
    return [{ _id, buildingId, eventType, at, actorId: by, detail }];
  });
