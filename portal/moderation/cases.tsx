import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api, type ModerationCaseInQueue as Case } from "../api/api.ts";
import { useList } from "../api/hooks.ts";
import { ago } from "../language/format.ts";
import { texts } from "../language/texts.ts";
import { Gallery, type Shown } from "../photos/gallery.tsx";
import { useFiles } from "../posts/files.ts";
import { reasons } from "../posts/words.ts";
import { useBuilding } from "../shell/person.ts";
import { ActionButton } from "../ui/button.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { TextArea } from "../ui/fields.tsx";
import { Listed } from "../ui/loaded.tsx";
import { Badge, Card, Page, Tabs } from "../ui/page.tsx";
import { common } from "../ui/words.ts";
import { Silence, Silenced } from "./silences.tsx";
import { explain, t } from "./words.ts";

const found = texts("moderation/found");

export default function Cases(): VNode {
  const status = useLocation().query.all ? undefined : "pending";
  const cases = useList("/moderation/cases", {
    query: { buildingId: useBuilding().id, status },
  });
  const filesOf = useFiles(cases.data?.map(({ content }) => content));
  return (
    <Page title={t.moderation}>
      <Tabs
        label={t.moderation}
        of={[
          ["/app/moderation", t.pending],
          ["/app/moderation?all=1", common.all],
        ]}
      />
      <Listed from={cases} empty={t.none}>
        {(items) =>
          items.map((one) => <Entry key={one.id} of={one} files={filesOf(one.content)} />)
        }
      </Listed>
      <Silenced />
    </Page>
  );
}

function Entry({ of, files }: { of: Case; files: Shown[] }): VNode {
  const { content, contentType, status } = of;
  const named: Readonly<Record<string, string>> = { ...reasons, ...found };
  return (
    <Card>
      <h2 class="h6">
        {t[contentType]} · {content.authorName}
      </h2>
      <div class="d-flex flex-wrap align-items-center gap-2 small text-body-secondary mb-2">
        {t[of.source]} · {ago(of.createdAt)}
        {[...new Set(of.reasons)].map((reason) => (
          <Badge key={reason} tone="warning">
            {named[reason] ?? reason}
          </Badge>
        ))}
        {status === "pending" ? (
          content.status !== "visible" && (
            <Badge>{content.status === "hidden" ? t.isHidden : t.isDeleted}</Badge>
          )
        ) : (
          <Badge tone="info">{t[status]}</Badge>
        )}
      </div>
      {content.body && (
        <blockquote class="border-start border-3 ps-3">
          {content.title && (
            <a class="fw-semibold" href={`/app/posts/${of.contentId}`}>
              {content.title}
            </a>
          )}
          <div class="prose">{content.body}</div>
          <Gallery of={files} />
        </blockquote>
      )}
      {of.reporterNotes?.map(({ note }) => (
        <p key={note} class="prose bg-body-tertiary rounded p-2">
          <span class="d-block small text-body-secondary">{t.reporterNote}</span>
          {note}
        </p>
      ))}
      {of.note && (
        <p class="prose small">
          {t.note}: {of.note}
        </p>
      )}
      <div class="d-flex flex-wrap gap-2">
        {status === "pending" && <Decisions of={of} />}
        {content.authorId && status !== "approved" && (
          <Silence userId={content.authorId} name={content.authorName} />
        )}
      </div>
    </Card>
  );
}

function Decisions({ of: { id, version } }: { of: Case }): VNode {
  // With the version, because the author may have changed the text since it was read.
  const decide = (
    decision: "approved" | "rejected" | "removed",
    note?: string,
  ): Promise<unknown> =>
    api.post("/moderation/cases/{id}/decision", {
      path: { id },
      body: { decision, note },
      version,
    });
  const against = (
    decision: "rejected" | "removed",
    title: string,
    help: string,
  ): VNode => (
    <DialogButton
      title={title}
      kind="danger"
      draft={`case/${id}`}
      explain={explain}
      onSubmit={({ optional }) => decide(decision, optional("note"))}
    >
      <p>{help}</p>
      <TextArea name="note" label={t.note} rows={2} maxLength={1_000} optional />
    </DialogButton>
  );
  return (
    <>
      <ActionButton kind="primary" explain={explain} onClick={() => decide("approved")}>
        {t.approve}
      </ActionButton>
      {against("rejected", t.reject, t.rejectHelp)}
      {against("removed", common.remove, t.removeHelp)}
    </>
  );
}
