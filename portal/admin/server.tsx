/** The administrator's view of the faults that the server's self-check has found, each with its remedy. */
import type { VNode } from "preact";
import { useApi } from "../api/hooks.ts";
import { formatDateTime } from "../language/format.ts";
import { texts } from "../language/texts.ts";
import { usePerson } from "../shell/person.ts";
import { EmptyState, WhenLoaded } from "../ui/loaded.tsx";
import { Card, Page } from "../ui/page.tsx";

const t = texts("admin/server");

export default function Server(): VNode {
  const { me } = usePerson();
  const check = useApi("/ops/self-check", { query: { locale: me.locale } });
  return (
    <Page
      title={t.title}
      actions={
        <a class="btn btn-secondary" href="/console" target="_blank" rel="noopener">
          {t.console}
        </a>
      }
    >
      <WhenLoaded query={check}>
        {({ checkedAt, items }) =>
          checkedAt === null ? (
            <EmptyState>{t.unchecked}</EmptyState>
          ) : (
            <div class="text-break">
              {items.length === 0 && <p class="alert alert-success">{t.fine}</p>}
              {items.map(({ code, subject, since, message, remedy, detail }) => (
                <Card key={`${code} ${subject}`} title={message}>
                  <p>{remedy}</p>
                  {detail && (
                    <p class="small font-monospace" lang="en">
                      {detail}
                    </p>
                  )}
                  <small class="text-body-secondary">
                    {t.since({ time: formatDateTime(since) })}
                  </small>
                </Card>
              ))}
              <p class="text-body-secondary">
                {t.checkedAt({ time: formatDateTime(checkedAt) })}
              </p>
            </div>
          )
        }
      </WhenLoaded>
    </Page>
  );
}
