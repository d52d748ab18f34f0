import { useQuery } from "@tanstack/preact-query";
import type { VNode } from "preact";
import { api, type NotificationPreferences } from "../api/api.ts";
import { useAll, useApi } from "../api/hooks.ts";
import { usePerson } from "../shell/person.ts";
import { installed } from "../shell/services.ts";
import { ActionButton } from "../ui/button.tsx";
import { Field } from "../ui/fields.tsx";
import { Form, type Values } from "../ui/form.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { Card } from "../ui/page.tsx";
import { InputError } from "../ui/problem.tsx";
import { tell } from "../ui/toast.tsx";
import { common } from "../ui/words.ts";
import { SettingsPage } from "./frame.tsx";
import { canPush, startPush, stopPush, subscription } from "./push.ts";
import { channels, t, topics } from "./words.ts";

type Topic = keyof NotificationPreferences["types"];
const listTopics = (): Topic[] => Object.keys(topics) as Topic[];

export default function Notifications(): VNode {
  return (
    <SettingsPage>
      <ThisDevice />
      <Loaded from={useApi("/notifications/preferences")}>
        {(now) => <Preferences now={now} />}
      </Loaded>
    </SettingsPage>
  );
}

function ThisDevice(): VNode | null {
  const key = useApi("/push-subscriptions/key").data?.publicKey;
  const known = useAll("/push-subscriptions", {}, { enabled: Boolean(key) }).data;
  const own = useQuery({ queryKey: ["push"], queryFn: subscription }).data;
  if (!key || !known) return null;
  const isOn = known.some(({ endpoint }) => endpoint === own?.endpoint);
  const start = async (): Promise<void> => {
    if (!(await startPush(key))) throw new InputError(t.pushRefused);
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

function Preferences({ now }: { now: NotificationPreferences }): VNode {
  const { isManager } = usePerson();
  const applies: Partial<Record<Topic, boolean>> = {
    moderation: isManager,
    payments: installed.billing,
    marketplace: installed.marketplace,
  };
  const shown = listTopics().filter((topic) => applies[topic] ?? true);
  const ways = (["in_app", "email", "push", "sms"] as const).filter(
    (way) => way !== "sms" || now.addresses.sms,
  );

  function save({ has, optional }: Values): Promise<unknown> {
    const types = structuredClone(now.types);
    for (const topic of shown)
      for (const way of ways) types[topic][way] = has(`${topic}.${way}`);
    const [from, to] = [optional("from"), optional("to")];
    if (!from !== !to) throw new InputError(t.bothTimes);
    return api.put("/notifications/preferences", {
      body: {
        types,
        quietHours: from && to ? { from, to } : null,
        digestAt: now.digestAt,
      },
    });
  }

  return (
    <Card>
      <Form
        submit={common.save}
        isEditing
        onSubmit={save}
        onDone={() => tell(common.saved)}
      >
        <table class="table align-middle">
          <thead>
            <tr>
              <th>{t.topic}</th>
              {ways.map((way) => (
                <th key={way} class="text-center small px-1 px-sm-3">
                  {channels[way]}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {shown.map((topic) => (
              <tr key={topic}>
                <th class="fw-normal">{topics[topic]}</th>
                {ways.map((way) => (
                  <td key={way} class="text-center px-1">
                    <input
                      class="form-check-input fs-4"
                      type="checkbox"
                      name={`${topic}.${way}`}
                      aria-label={`${topics[topic]}: ${channels[way]}`}
                      defaultChecked={now.types[topic][way]}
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
            initial={now.quietHours?.from}
            optional
          />
          <Field
            name="to"
            label={t.quietTo}
            type="time"
            initial={now.quietHours?.to}
            optional
          />
        </div>
        <p class="small text-body-secondary">{t.emergencies}</p>
      </Form>
    </Card>
  );
}
