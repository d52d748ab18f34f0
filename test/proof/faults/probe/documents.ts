/** The collection in which a test consumer stores one document for each event that it handles. */
export const EFFECTS = "effects";
/** The name, without its prefix, of the database that several test consumers share in some scenarios. */
export const SHARED = "shared";

export interface EffectDoc {
  _id: string;
  consumer: string;
  eventId: string;
  n: number;
  /** The id of the process that handled the event. */
  pid: number;
  at: Date;
}
