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
}

/** Lists ways into the account, such as passkeys, each with a button that removes it after a confirmation. */
export const RemovableList = ({ items }: { items: Removable[] }): VNode => (
  <Rows>
    {items.map(({ id, title, details, remove }) => (
      <Row
        key={id}
        title={title}
        aside={
          remove && (
            <DialogButton title={common.remove} kind="danger" onSubmit={remove}>
              <p>{title}</p>
            </DialogButton>
          )
        }
      >
        {details}
      </Row>
    ))}
  </Rows>
);
