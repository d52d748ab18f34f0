import type { VNode } from "preact";
import { DialogButton } from "../ui/dialog.tsx";
import { Row, Rows } from "../ui/page.tsx";
import { common } from "../ui/words.ts";

export interface Removable {
  id: string;
  title: string;
  details: string;
  /** It is missing for an entry that can't be removed here. */
  remove?: (() => Promise<unknown>) | undefined;
  /** The button's text, and what its dialog explains. The default is "Delete", without an explanation. */
  wording?: { button: string; effect: string };
}

/** Lists ways into the account, such as passkeys, each with a button that removes it after a confirmation. */
export const RemovableList = ({ items }: { items: Removable[] }): VNode => (
  <Rows>
    {items.map(({ id, title, details, remove, wording }) => (
      <Row
        key={id}
        title={title}
        aside={
          remove && (
            <DialogButton
              title={wording?.button ?? common.remove}
              kind="danger"
              onSubmit={remove}
            >
              <p>
                {title} · {details}
              </p>
              {wording && <p>{wording.effect}</p>}
            </DialogButton>
          )
        }
      >
        {details}
      </Row>
    ))}
  </Rows>
);
