/** What posts, comments and messages have in common, and a post as it is stored. */
import type { Role } from "#shared/actor";
import type { ResourceDoc } from "#shared/fields";
import type { StateOf } from "#shared/states";
import type { content } from "../states.ts";

export type AudienceRole = Exclude<Role, "admin" | "observer">;

export interface Audience extends Place {
  type: "building" | "unit" | "role";
  unitIds: string[];
  roles: AudienceRole[];
}

/** Units selected by their location. */
export interface Place {
  floors?: number[];
  /** Beginnings of unit names: `B` for `B 2.01`. */
  sections?: string[];
}

export type PostKind = "post" | "announcement" | "emergency";

export type ContentStatus = StateOf<typeof content>;

export type ContentType = "post" | "comment" | "message";

export interface AttachedFile {
  id: string;
  name: string;
  type: string;
  bytes: number;
}

/** Fields shared by all three. */
export interface ContentDoc extends ResourceDoc {
  buildingId: string;
  /** null: a former resident. */
  authorId: string | null;
  /** As written. */
  body: string;
  mentions: string[];
  /** Absent: none. */
  files?: AttachedFile[];
  /** Version of the text, from 1. */
  revision: number;
  editedAt: Date | null;
  status: ContentStatus;
  /** Version approved by a moderator. It can't be hidden automatically any more. */
  approvedRevision: number | null;
  /** Sum of the open reports. Every moderation step writes it, so that these steps run one after the other. */
  flagScore: number;
}

export interface Summary {
  text: string;
  sources: { type: string; id: string }[];
  provider: string;
  model: string;
}

export interface PostDoc extends ContentDoc {
  /** Sort key in the feed. */
  place: string;
  /** When a scheduled post becomes visible. */
  publishAt?: Date;
  publishedAt: Date;
  expiresAt?: Date;
  expired?: true;
  /** null: until it is unpinned. */
  pinnedUntil?: Date | null;
  kind: PostKind;
  audience: Audience;
  public: boolean;
  title: string;
  summary: Summary | null;
  /** Shared by the posts of an announcement to several buildings. */
  batchId?: string;
}
