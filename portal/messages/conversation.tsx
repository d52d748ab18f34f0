import type { VNode } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { api, type Conversation, type Message } from "../api/api.ts";
import { readAgain, useAll, useApi, useList } from "../api/hooks.ts";
import { ago } from "../language/format.ts";
import type { Shown } from "../photos/gallery.tsx";
import { PhotoPicker, usePhotos } from "../photos/picker.tsx";
import { upload, useFiles } from "../posts/files.ts";
import { Earlier, Remove, Report, Said } from "../posts/said.tsx";
import { explain } from "../posts/words.ts";
import { usePerson } from "../shell/person.ts";
import { ActionButton } from "../ui/button.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { TextArea } from "../ui/fields.tsx";
import { Form, type Values } from "../ui/form.tsx";
import { Empty, Loaded } from "../ui/loaded.tsx";
import { Card, Page } from "../ui/page.tsx";
import { common } from "../ui/words.ts";
import { othersIn, titleOf } from "./title.ts";
import { t } from "./words.ts";

export default function ConversationView({ id }: { id: string }): VNode {
  const conversation = useApi("/conversations/{id}", { path: { id } });
  return <Loaded from={conversation}>{(found) => <Whole of={found} />}</Loaded>;
}

function Whole({ of }: { of: Conversation }): VNode {
  const { me } = usePerson();
  const path = { id: of.id };
  const messages = useList("/conversations/{id}/messages", { path });
  const filesOf = useFiles(messages.data);
  const draft = `message/${of.id}`;
  const photos = usePhotos(draft);
  const newest = messages.data?.[0]?.id;
  useMarkRead(of, newest);
  const end = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (newest) end.current?.scrollIntoView({ block: "nearest" });
  }, [newest]);
  const [other, second] = othersIn(of, me.id);

  async function send({ text }: Values): Promise<void> {
    await api.post("/conversations/{id}/messages", {
      path,
      body: { body: text("body"), fileIds: await upload(photos) },
    });
    photos.set([]);
  }

  return (
    <Page
      title={titleOf(of, me.id)}
      back="/app/conversations"
      actions={other?.userId && !second && <Block userId={other.userId} />}
    >
      <Earlier more={messages.more} />
      <Loaded from={messages}>
        {(items) => (
          <div role="log" class="d-flex flex-column gap-2 mb-3">
            {items.length === 0 && <Empty>{t.empty}</Empty>}
            {items.toReversed().map((one) => (
              <Bubble
                key={one.id}
                of={one}
                isOwn={one.senderId === me.id}
                files={filesOf(one)}
              />
            ))}
          </div>
        )}
      </Loaded>
      <div ref={end}>
        <Card>
          <Form
            draft={draft}
            submit={common.send}
            onSubmit={send}
            explain={explain}
            clears
          >
            <TextArea name="body" label={t.message} rows={2} maxLength={5_000} />
            <PhotoPicker of={photos} />
          </Form>
        </Card>
      </div>
    </Page>
  );
}

/** Only up to the message that is shown, and not while the tab is hidden. */
function useMarkRead({ id, unread }: Conversation, upTo: string | undefined): void {
  useEffect(() => {
    if (unread === 0 || !upTo) return;
    function mark(): void {
      // If this fails, the badge stays until the next visit.
      if (!document.hidden)
        api
          .post("/conversations/{id}/read", { path: { id }, body: { upTo } })
          .then(readAgain, () => {});
    }
    mark();
    document.addEventListener("visibilitychange", mark);
    return () => document.removeEventListener("visibilitychange", mark);
  }, [id, unread, upTo]);
}

const Bubble = ({
  of,
  isOwn,
  files,
}: {
  of: Message;
  isOwn: boolean;
  files: Shown[];
}): VNode => (
  <article
    class={`bubble rounded-3 border px-3 pt-2 pb-1 ${isOwn ? "own align-self-end" : "bg-body align-self-start"}`}
  >
    <Said of={of} files={files} />
    <div class="d-flex flex-wrap align-items-center column-gap-2 small text-body-secondary">
      {isOwn ? t.you : of.senderName} · {ago(of.createdAt)}
      {of.status === "visible" &&
        (isOwn ? (
          <Remove kind="messages" id={of.id} />
        ) : (
          <Report kind="messages" id={of.id} />
        ))}
    </div>
  </article>
);

function Block({ userId }: { userId: string }): VNode | null {
  const blocks = useAll("/blocks").data;
  const path = { userId };
  if (!blocks) return null;
  return blocks.some((one) => one.userId === userId) ? (
    <ActionButton class="btn-sm" onClick={() => api.delete("/blocks/{userId}", { path })}>
      {t.unblock}
    </ActionButton>
  ) : (
    <DialogButton
      title={t.block}
      class="btn-sm"
      kind="danger"
      onSubmit={() => api.put("/blocks/{userId}", { path })}
    >
      <p>{t.blocking}</p>
    </DialogButton>
  );
}
