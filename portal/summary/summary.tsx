import { keepPreviousData, useQuery } from "@tanstack/preact-query";
import type { VNode } from "preact";
import { api } from "../api/api.ts";
import { texts } from "../language/texts.ts";
import { installed } from "../shell/services.ts";

const t = texts("summary");

/** The minimum number of comments for a summary. A shorter thread is as quick to read as its summary. */
const MIN_COMMENTS = 5;

interface Props {
  type: "post" | "ticket";
  id: string;
  comments: readonly { id: string; version: number }[] | undefined;
}

/**
 * Shows an AI summary of a long comment thread: its topic and its latest outcome. Renders nothing if no summary is
 * available.
 */
export function ThreadSummary({ type, id, comments = [] }: Props): VNode | null {
  const isLong = installed.ai && comments.length >= MIN_COMMENTS;
  // The summary is requested again only when the comments change, because each request may cost money.
  const { data } = useQuery({
    queryKey: ["summary", id, comments.map((comment) => [comment.id, comment.version])],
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
