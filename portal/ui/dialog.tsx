import type { ComponentChildren, VNode } from "preact";
import { useId, useLayoutEffect, useRef, useState } from "preact/hooks";
import { closeOnBack } from "./back-closes.ts";
import type { Kind } from "./button.tsx";
import { Form, type FormProps } from "./form.tsx";
import { common } from "./words.ts";

/** The browser's modal dialog, open for as long as it is drawn. */
export function Dialog(props: {
  title: string;
  class?: string;
  onClose: () => void;
  onKeyDown?: (event: KeyboardEvent) => void;
  children: ComponentChildren;
}): VNode {
  const ref = useRef<HTMLDialogElement>(null);
  const id = useId();
  useLayoutEffect(() => {
    const [dialog, opener] = [ref.current, document.activeElement as HTMLElement | null];
    dialog?.showModal();
    const release = closeOnBack(() => dialog?.close());
    return () => {
      release();
      dialog?.close();
      opener?.focus();
    };
  }, []);
  return (
    <dialog
      ref={ref}
      class={`card shadow text-start ${props.class ?? ""}`}
      aria-labelledby={id}
      onClose={props.onClose}
      onKeyDown={props.onKeyDown}
    >
      <div class="card-body">
        <h2 class="h5 mb-3" id={id}>
          {props.title}
        </h2>
        {props.children}
      </div>
    </dialog>
  );
}

interface Props extends Omit<FormProps, "submit"> {
  /** The text of the button that opens the dialog, and its title. */
  title: string;
  /** The text of the dialog's button, if it differs. */
  submit?: string;
  /** The text of the button that leaves it, where "Close" could be misread. */
  dismiss?: string;
  /** The look of the button that opens it. */
  opener?: Kind;
}

/** A button that asks before it acts: for a confirmation, a reason, or a few fields. */
export function DialogButton({
  title,
  dismiss = common.close,
  opener = "secondary",
  class: more = "",
  ...form
}: Props): VNode {
  const [isOpen, setOpen] = useState(false);
  const close = (): void => setOpen(false);
  return (
    <>
      <button
        type="button"
        class={`btn btn-${opener} ${more}`}
        onClick={() => setOpen(true)}
      >
        {title}
      </button>
      {isOpen && (
        <Dialog title={title} onClose={close}>
          <Form
            submit={title}
            {...form}
            onDone={() => {
              close();
              form.onDone?.();
            }}
            beside={
              <button type="button" class="btn btn-secondary" onClick={close}>
                {dismiss}
              </button>
            }
          />
        </Dialog>
      )}
    </>
  );
}
