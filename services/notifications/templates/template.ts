/** What a template consists of. */
import type { Channel } from "../channels/schemas.ts";
import type { Topic } from "../topics.ts";

export interface TemplateDef {
  readonly topic: Topic;
  readonly channels: readonly Channel[];
  /** Its body is a whole e-mail, with the greeting. */
  readonly greets?: true;
}

/** The text of a template in a language. */
export interface Text {
  title: string;
  body: string;
  /** Replaces title and body in the text of e-mails. Greeting and link are added. */
  email?: string;
  /** Replaces title and body in text messages if these are too long. */
  sms?: string;
}
