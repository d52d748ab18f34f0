import { useQuery } from "@tanstack/preact-query";
import type { VNode } from "preact";
import { api, type NotificationPreferences } from "../api/api.ts";
import { useAllPages, useApi } from "../api/hooks.ts";
import { usePerson } from "../shell/person.ts";
import { installed } from "../shell/services.ts";
import { ActionButton } from "../ui/button.tsx";
import { Field } from "../ui/fields.tsx";
import { Form, type FormValues } from "../ui/form.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { Card } from "../ui/page.tsx";
import { InputError } from "../ui/problem.tsx";
import { showToast } from "../ui/toast.tsx";
import { common } from "../ui/words.ts";
import { SettingsPage } from "./frame.tsx";
import { canPush, getSubscription, startPush, stopPush } from "./push.ts";
import { channels, t, topics } from "./words.ts";

type Topic = keyof NotificationPreferences["types"];
const listTopics = (): Topic[] => Object.keys(topics) as Topic[];

export default function Notifications(): VNode {
  return (
    <SettingsPage>
      <ThisDevice />
      <WhenLoaded query={useApi("/notifications/preferences")}>
        {(preferences) => <PreferencesForm preferences={preferences} />}
      </WhenLoaded>
    </SettingsPage>
  );
}

function ThisDevice(): VNode | null {
  const key = useApi("/push-subscriptions/key").data?.publicKey;
  const { me } = usePerson();
  const subscriptions = useAllPages(
    "/push-subscriptions",
    {},
    { enabled: Boolean(key) },
  ).data;
  const browserSubscription = useQuery({
    queryKey: ["push"],
    queryFn: getSubscription,
  }).data;
  if (!key || !subscriptions) return null;
  const isOn = subscriptions.some(
    ({ endpoint }) => endpoint === browserSubscription?.endpoint,
  );
  const start = async (): Promise<void> => {
    if (!(await startPush(key, me.id))) throw new InputError(t.pushRefused);
  };
  return (
    <Card title={t.thisDevice}>
      {canPush() ? (
        <ActionButton
          kind={isOn ? "secondary" : "primary"}
          onClick={isOn ? stopPush : start}
        >
          {isOn ? t.pushOff : t.pushOn}
        </ActionButton>
      ) : (
        t.noPush
      )}
    </Card>
  );
}

function PreferencesForm({
  preferences,
}: {
  preferences: NotificationPreferences;
}): VNode {
  const { isManager } = usePerson();
  const isRelevant: Partial<Record<Topic, boolean>> = {
    moderation: isManager,
    payments: installed.billing,
    marketplace: installed.marketplace,
  };
  const visibleTopics = listTopics().filter((topic) => isRelevant[topic] ?? true);
  const channelIds = (["in_app", "email", "push", "sms"] as const).filter(
    (channel) => channel !== "sms" || preferences.addresses.sms,
  );

  function save({ has, optional }: FormValues): Promise<unknown> {
    const types = structuredClone(preferences.types);
    for (const topic of visibleTopics)
      for (const channel of channelIds)
        types[topic][channel] = has(`${topic}.${channel}`);
    const [from, to] = [optional("from"), optional("to")];
    if (!from !== !to) throw new InputError(t.bothTimes);
    return api.put("/notifications/preferences", {
      body: {
        types,
        quietHours: from && to ? { from, to } : null,
        digestAt: preferences.digestAt,
      },
    });
  }

  return (
    <Card>
      <Form
        submit={common.save}
        isEditing
        onSubmit={save}
        onDone={() => showToast(common.saved)}
      >
        <table class="table table-stacked align-middle">
          <thead>
            <tr>
              <th>{t.topic}</th>
              {channelIds.map((channel) => (
                <th key={channel} class="text-center small px-1 px-sm-3">
                  {channels[channel]}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {visibleTopics.map((topic) => (
              <tr key={topic}>
                <th class="fw-normal">{topics[topic]}</th>
                {channelIds.map((channel) => (
                  <td key={channel} class="text-center px-1">
                    <input
                      class="form-check-input fs-4"
                      type="checkbox"
                      name={`${topic}.${channel}`}
                      aria-label={`${topics[topic]}: ${channels[channel]}`}
                      defaultChecked={preferences.types[topic][channel]}
                    />
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
        <div class="row row-cols-1 row-cols-sm-2">
          <Field
            name="from"
            label={t.quietFrom}
            type="time"
            initial={preferences.quietHours?.from}
            optional
          />
          <Field
            name="to"
            label={t.quietTo}
            type="time"
            initial={preferences.quietHours?.to}
            optional
          />
        </div>
        <p class="small text-body-secondary">{t.emergencies}</p>
      </Form>
    </Card>
  );
}
