import { keepPreviousData, useQuery } from "@tanstack/preact-query";
import type { VNode } from "preact";
import { api } from "../api/api.ts";
import { texts } from "../language/texts.ts";
import { installed } from "../shell/services.ts";

const t = texts("summary");

/** Fewer comments are read as quickly as their summary. */
const MIN_COMMENTS = 5;

interface Props {
  type: "post" | "ticket";
  id: string;
  comments: readonly { id: string; version: number }[] | undefined;
}

/** The subject and the latest outcome of a long thread. Without a summary, the thread is shown as it is. */
export function ThreadSummary({ type, id, comments = [] }: Props): VNode | null {
  const isLong = installed.ai && comments.length >= MIN_COMMENTS;
  // Asked once for each state of the thread, because a summary may cost money.
  const { data } = useQuery({
    queryKey: ["summary", id, comments.map((one) => [one.id, one.version])],
    queryFn: () => api.post("/ai/summaries", { body: { type, id } }),
    enabled: isLong,
    staleTime: "static",
    placeholderData: keepPreviousData,
  });
  if (!isLong || data?.subject.id !== id) return null;
  return (
    <section class="bg-body-tertiary border rounded p-3 mb-3" aria-label={t.title}>
      <strong>{t.title}</strong>
      <p class="prose my-1">{data.summary}</p>
      <div class="small text-body-secondary">{t.automatic}</div>
    </section>
  );
}
