/** The lists of what else opens the account: sessions, devices with push notifications, API keys, webhooks and calendar feeds. */
import { useQuery } from "@tanstack/preact-query";
import type { VNode } from "preact";
import { api } from "../api/api.ts";
import { type Loadable, useAllPages } from "../api/hooks.ts";
import { ApiError } from "../api/problem.ts";
import { formatDateTime, formatDay } from "../language/format.ts";
import { usePerson } from "../shell/person.ts";
import { WhenLoaded } from "../ui/loaded.tsx";
import { Card } from "../ui/page.tsx";
import { getSubscription, stopPush } from "./push.ts";
import { type Removable, RemovableList } from "./removable-list.tsx";
import { t } from "./words.ts";

/** A card that is left out if its list is empty. */
const ListCard = <T,>(props: {
  title: string;
  query: Loadable<T[]>;
  describe: (item: T) => Removable;
}): VNode | null =>
  props.query.data?.length || props.query.error ? (
    <Card title={props.title}>
      <WhenLoaded query={props.query}>
        {(items) => <RemovableList items={items.map(props.describe)} />}
      </WhenLoaded>
    </Card>
  ) : null;

export function WaysIn(): VNode {
  const { me } = usePerson();
  const ownEndpoint = useQuery({ queryKey: ["push"], queryFn: getSubscription }).data
    ?.endpoint;
  const isManager = me.roles.some(({ role }) => role === "manager" || role === "admin");
  const webhooks = useAllPages("/webhook-endpoints", {}, { enabled: isManager });
  // A manager who still lacks a required second factor may not list webhooks, and comes to this page to set it up.
  const mayListWebhooks = !(
    webhooks.error instanceof ApiError && webhooks.error.status === 403
  );
  return (
    <>
      <ListCard
        title={t.sessions}
        query={useAllPages("/users/me/sessions")}
        describe={({ id, device, ip, current, lastUsedAt }) => ({
          id,
          title: current ? t.thisDevice : (device ?? t.otherDevice),
          details: [formatDateTime(lastUsedAt), ip].filter(Boolean).join(" · "),
          wording: { button: t.endSession, effect: t.sessionEnds },
          remove: current
            ? undefined
            : () => api.delete("/users/me/sessions/{id}", { path: { id } }),
        })}
      />
      <ListCard
        title={t.pushDevices}
        query={useAllPages("/push-subscriptions")}
        describe={({ id, endpoint, createdAt, registeredAt = createdAt }) => ({
          id,
          title: endpoint === ownEndpoint ? t.thisDevice : t.otherDevice,
          details: `${formatDateTime(registeredAt)} · ${new URL(endpoint).hostname}`,
          remove:
            endpoint === ownEndpoint
              ? stopPush
              : () => api.delete("/push-subscriptions/{id}", { path: { id } }),
        })}
      />
      <ListCard
        title={t.apiKeys}
        query={useAllPages("/api-keys")}
        describe={({ id, name, createdAt }) => ({
          id,
          title: name,
          details: formatDay(createdAt),
          remove: () => api.delete("/api-keys/{id}", { path: { id } }),
        })}
      />
      {mayListWebhooks && (
        <ListCard
          title={t.webhooks}
          query={{
            ...webhooks,
            data: webhooks.data?.filter(({ ownerId }) => ownerId === me.id),
          }}
          describe={({ id, url, createdAt }) => ({
            id,
            title: url,
            details: formatDay(createdAt),
            remove: () => api.delete("/webhook-endpoints/{id}", { path: { id } }),
          })}
        />
      )}
      <ListCard
        title={t.feeds}
        query={useAllPages("/calendar-feeds")}
        describe={({ id, resourceId, createdAt }) => ({
          id,
          title: resourceId ? t.roomFeed : t.ownFeed,
          details: formatDay(createdAt),
          remove: () => api.delete("/calendar-feeds/{id}", { path: { id } }),
        })}
      />
    </>
  );
}
