import type { VNode } from "preact";
import { useApi } from "../../api/hooks.ts";
import { usePerson } from "../../shell/person.ts";
import { WhenLoaded } from "../../ui/loaded.tsx";
import { Page } from "../../ui/page.tsx";
import { terms } from "../words.ts";
import { Profile } from "./profile.tsx";

export default function ProviderPage({ id }: { id: string }): VNode {
  const providerQuery = useApi("/providers/{id}", { path: { id } });
  const { me, isManager } = usePerson();
  const listPath = isManager ? "/app/providers" : "/app/services";
  return (
    <Page
      title={providerQuery.data?.name || terms.provider}
      {...(providerQuery.data?.userId !== me.id && { back: listPath })}
    >
      <WhenLoaded query={providerQuery}>
        {(provider) => <Profile provider={provider} />}
      </WhenLoaded>
    </Page>
  );
}
