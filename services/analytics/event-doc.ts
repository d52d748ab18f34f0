/** The document in which the event log stores one event. */
import type { Version } from "#shared/contract";

export interface EventDoc {
  /** The event id. */
  _id: string;
  eventType: string;
  /** The schema version with which the event was published, such as `v1`. */
  version: string;
  timestamp: Date;
  /** When the event was logged. The TTL index deletes the document when the retention period has passed since then. */
  receivedAt: Date;
  producer: string | null;
  correlationId: string | null;
  causationId: string | null;
  actorId: string | null;
  aggregateId: string | null;
  aggregateVersion: number | null;
  buildingId: string | null;
  /**
   * The id of the person whose personal data the payload contains, or null. When that person's account is deleted, the
   * data are erased from the payload. It is a list if the data may be those of several people.
   */
  personId: string | string[] | null;
  /**
   * The saga (the process around a booking, marketplace job or house fee) to which the event belongs, such as
   * `booking/<id>`. It is absent in documents from earlier releases.
   */
  sagaId?: string | null;
  /**
   * The payload as a JSON string. It is not stored as an object, because MongoDB restricts the nesting depth and the
   * keys of documents.
   */
  payload: string;
  /**
   * The schema version of the stored payload, which is the version that was current when the event was logged. It is
   * absent in documents from earlier releases.
   */
  payloadVersion?: Version;
}
