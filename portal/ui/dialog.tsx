import type { ComponentChildren, VNode } from "preact";
import { useId, useLayoutEffect, useRef, useState } from "preact/hooks";
import type { ButtonKind } from "./button.tsx";
import { closeOnBack } from "./close-on-back.ts";
import { Form, type FormProps } from "./form.tsx";
import { hideWhenRetired } from "./retired.tsx";
import { common } from "./words.ts";

/** Selects a form's own explanations and warnings, but not its fields. */
const TEXT = "form > :is(p, .alert, [role=status])";

/** A native modal dialog, which is open for as long as the component is mounted. */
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
    // The focus skips the text on its way to the first control, so a screen reader gets the text as a description.
    if (dialog) dialog.ariaDescribedByElements = [...dialog.querySelectorAll(TEXT)];
    dialog?.showModal();
    const unregister = closeOnBack(() => dialog?.close());
    return () => {
      unregister();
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
  /** The text of the button that opens the dialog. It is also the dialog's title. */
  title: string;
  /** The text of the submit button. The default is `title`. */
  submit?: string;
  /** The text of the button that closes the dialog. Set it where the default, "Close", could be misunderstood. */
  dismissText?: string;
  /** The style of the button that opens the dialog. */
  openerKind?: ButtonKind;
}

/** A button that opens a dialog with a form, to ask for a confirmation, a reason or a few fields before it acts. */
export const DialogButton = hideWhenRetired(ShownDialogButton);

function ShownDialogButton({
  title,
  dismissText = common.close,
  openerKind = "secondary",
  class: extraClass = "",
  ...form
}: Props): VNode {
  const [isOpen, setOpen] = useState(false);
  const close = (): void => setOpen(false);
  return (
    <>
      <button
        type="button"
        class={`btn btn-${openerKind} ${extraClass}`}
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
            extraButtons={
              <button type="button" class="btn btn-secondary" onClick={close}>
                {dismissText}
              </button>
            }
          />
        </Dialog>
      )}
    </>
  );
}
