/** The types that define a template and its rendered text. */
import type { Channel } from "../channels/schemas.ts";
import type { Topic } from "../topics.ts";

export interface TemplateDef {
  readonly topic: Topic;
  readonly channels: readonly Channel[];
  /** Set if the template's body is a complete e-mail, so that no greeting is added. */
  readonly includesGreeting?: true;
}

/** A template's text, rendered in one language. */
export interface TemplateText {
  title: string;
  body: string;
  /**
   * If set, an e-mail uses this text instead of a body composed from `title` and `body`. The greeting and the link are
   * still added.
   */
  email?: string;
  /** If set, an SMS uses this shorter text instead of `title` and `body`. */
  sms?: string;
}
