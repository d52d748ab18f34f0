/**
 * The audit log in which a building's managers see who changed what. It is derived from events, so it records changes
 * from all services. Unlike the event log, it never expires, so only selected fields of each event are copied into it.
 */
import type { EventName } from "#shared/contract";
import type { EventDoc } from "./event-doc.ts";

/** The event types that the audit log records, each with the payload fields that are copied into its entry. */
const AUDITED_FIELDS = {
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
  "bank_account.changed": ["before", "after"],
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
  /** The id of the event. It is a UUIDv7, so the entries sort by time. */
  _id: string;
  buildingId: string;
  eventType: string;
  at: Date;
  actorId: string | null;
  detail: Record<string, unknown>;
}

/** Builds an audit entry for each event that has an audited type and belongs to a building. */
export const buildAuditDocs = (docs: readonly EventDoc[]): AuditDoc[] =>
  docs.flatMap(({ _id, eventType, buildingId, timestamp: at, actorId, payload }) => {
    const auditedFields: readonly string[] | undefined = (
      AUDITED_FIELDS as Record<string, readonly string[]>
    )[eventType];
    if (!Array.isArray(auditedFields) || buildingId === null) return [];
    const payloadFields = JSON.parse(payload) as Record<string, unknown>;
    const detail = Object.fromEntries(
      auditedFields
        .filter((field) => field in payloadFields)
        .map((field) => [field, payloadFields[field]]),
    );
    const effectiveActorId =
      typeof payloadFields.actorId === "string" ? payloadFields.actorId : actorId;
    return [{ _id, buildingId, eventType, at, actorId: effectiveActorId, detail }];
  });
