import { useQuery } from "@tanstack/preact-query";
import DataLoader from "dataloader";
import type { VNode } from "preact";
import { api } from "../api/api.ts";
import { Cover } from "./cover.tsx";

const TONES = ["primary", "success", "warning", "danger", "info"] as const;

/** Everybody who appears at the same time is looked up with one request. */
const links = new DataLoader<string, string | null>(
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
    queryFn: () => links.load(userId ?? ""),
    enabled: Boolean(userId),
    staleTime: 5 * 60_000,
  }).data ?? null;

/** The style sheet draws them, so that they are no part of a copied text. */
export function Initials({ name }: { name: string }): VNode {
  const [first = "", ...others] = name.match(/(?<!\S)[\p{L}\p{N}]/gu) ?? [];
  const sum = [...name].reduce((all, letter) => all + letter.charCodeAt(0), 0);
  const tone = TONES[sum % TONES.length];
  return (
    <span
      class={`initials text-${tone}-emphasis`}
      data-letters={first + (others.at(-1) ?? "")}
    />
  );
}

/** A person's photo, or else their initials. */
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
