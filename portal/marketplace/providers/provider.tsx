import type { VNode } from "preact";
import { useApi } from "../../api/hooks.ts";
import { usePerson } from "../../shell/person.ts";
import { WhenLoaded } from "../../ui/loaded.tsx";
import { Page } from "../../ui/page.tsx";
import { terms } from "../words.ts";
import { Profile } from "./profile.tsx";

export default function OneProvider({ id }: { id: string }): VNode {
  const found = useApi("/providers/{id}", { path: { id } });
  const { me, isManager } = usePerson();
  const list = isManager ? "/app/providers" : "/app/services";
  return (
    <Page
      title={found.data?.name || terms.provider}
      {...(found.data?.userId !== me.id && { back: list })}
    >
      <WhenLoaded from={found}>{(one) => <Profile of={one} />}</WhenLoaded>
    </Page>
  );
}
