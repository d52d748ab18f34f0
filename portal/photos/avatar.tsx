import { useQuery } from "@tanstack/preact-query";
import DataLoader from "dataloader";
import type { VNode } from "preact";
import { api } from "../api/api.ts";
import { Cover } from "./cover.tsx";

const TONES = ["primary", "success", "warning", "danger", "info"] as const;

/** Batches the lookups of avatar URLs, so that the avatars that are rendered together need only one request. */
const avatarUrlLoader = new DataLoader<string, string | null>(
  async (userIds) => {
    const { items } = await api.post("/avatar-links", {
      body: { userIds: [...new Set(userIds)] },
    });
    return userIds.map((id) => items.find(({ userId }) => userId === id)?.url ?? null);
  },
  { cache: false, maxBatchSize: 100 },
);

export const useAvatar = (userId: string | null | undefined): string | null =>
  useQuery({
    queryKey: ["/avatar-links", userId],
    queryFn: () => avatarUrlLoader.load(userId ?? ""),
    enabled: Boolean(userId),
    staleTime: 5 * 60_000,
  }).data ?? null;

/**
 * Shows a person's initials. CSS draws the letters from an attribute, so that they aren't included when the user copies
 * text.
 */
export function Initials({ name }: { name: string }): VNode {
  const [first = "", ...otherInitials] = name.match(/(?<!\S)[\p{L}\p{N}]/gu) ?? [];
  const sum = [...name].reduce((total, letter) => total + letter.charCodeAt(0), 0);
  const tone = TONES[sum % TONES.length];
  return (
    <span
      class={`initials text-${tone}-emphasis`}
      data-letters={first + (otherInitials.at(-1) ?? "")}
    />
  );
}

/** Shows a person's photo, or their initials if they have no photo. */
export const Avatar = (props: {
  name: string;
  userId?: string | null | undefined;
  isSmall?: true;
}): VNode => (
  <Cover
    url={useAvatar(props.userId)}
    class={props.isSmall ? "avatar cover-sm" : "avatar"}
  >
    <Initials name={props.name} />
  </Cover>
);
