import type { VNode } from "preact";
import { WhenLoaded } from "../../ui/loaded.tsx";
import { Card, Page } from "../../ui/page.tsx";
import { useOwnProvider } from "../hooks.ts";
import { Profile } from "./profile.tsx";
import { t } from "./words.ts";

export default function OwnProfile(): VNode {
  const profileQuery = useOwnProvider();
  return (
    <Page title={profileQuery.data?.name ?? t.offerServices}>
      <WhenLoaded query={profileQuery}>
        {(provider) =>
          provider ? (
            <Profile provider={provider} />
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
