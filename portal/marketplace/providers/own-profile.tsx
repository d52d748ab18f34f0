import type { VNode } from "preact";
import { texts } from "../../language/texts.ts";
import { usePerson } from "../../shell/person.ts";
import { installed } from "../../shell/services.ts";
import { WhenLoaded } from "../../ui/loaded.tsx";
import { Card, Page } from "../../ui/page.tsx";
import { useOwnProvider } from "../hooks.ts";
import { Profile } from "./profile.tsx";
import { t } from "./words.ts";

const menu = texts("menu/marketplace");

export default function OwnProfile(): VNode {
  const { isProvider } = usePerson();
  const profileQuery = useOwnProvider();
  return (
    <Page title={profileQuery.data?.name ?? t.offerServices}>
      <WhenLoaded query={profileQuery}>
        {(provider) =>
          provider ? (
            <>
              <Profile provider={provider} />
              {/* Without a building, the menu lacks these entries, although jobs and payouts may still be open. */}
              {!isProvider && (
                <p class="d-flex gap-3">
                  <a href="/app/jobs">{menu.jobs}</a>
                  {installed.billing && <a href="/app/earnings">{menu.earnings}</a>}
                </p>
              )}
            </>
          ) : (
            <Card>
              <ol class="vstack gap-2">
                <li>{t.firstStep}</li>
                <li>{t.secondStep}</li>
                <li>{t.thirdStep}</li>
              </ol>
              <a class="btn btn-primary" href="/app/provider/edit">
                {t.create}
              </a>
            </Card>
          )
        }
      </WhenLoaded>
    </Page>
  );
}
