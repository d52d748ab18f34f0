/** An event as the log stores it. */
import type { Version } from "#shared/contract";

export interface EventDoc {
  /** The event id. */
  _id: string;
  eventType: string;
  /** The version in which it arrived. */
  version: string;
  timestamp: Date;
  /** Used by the TTL index. */
  receivedAt: Date;
  producer: string | null;
  correlationId: string | null;
  causationId: string | null;
  actorId: string | null;
  aggregateId: string | null;
  aggregateVersion: number | null;
  buildingId: string | null;
  /** The person whose data it contains, if its contract declares one. */
  personId: string | null;
  /** The booking, job or house fee it belongs to. Absent in older documents. */
  sagaId?: string | null;
  /** The original payload as JSON, because MongoDB limits depth and keys. */
  payload: string;
  /** Version of the stored payload, which was current when it arrived. Absent in older documents. */
  payloadVersion?: Version;
}
