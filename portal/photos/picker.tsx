/** Photos that are chosen for a form, with their previews and the progress of their upload. */

import { Camera, ImagePlus, type LucideIcon, X } from "lucide-preact";
import type { VNode } from "preact";
import {
  useEffect,
  useId,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from "preact/hooks";
import { keepFiles, loadFiles } from "../ui/draft-files.ts";
import { InputError } from "../ui/problem.tsx";
import { Picture } from "./picture.tsx";
import { shrink } from "./shrink.ts";
import { t } from "./words.ts";

const MOST = 10;

export interface Photos {
  files: readonly File[];
  set(files: readonly File[]): void;
  /** The number of the photo that is under way, from 1. */
  sending: number | undefined;
  /** Uploads one after the other. When it is tried again, the requests' keys keep those that arrived from doubling. */
  send<T>(upload: (file: File) => Promise<T>): Promise<T[]>;
}

/** @param draft that of the form, with which the photos are kept and dropped */
export function usePhotos(draft: string): Photos {
  const [files, setFiles] = useState<readonly File[]>([]);
  const [sending, setSending] = useState<number>();
  useEffect(() => {
    void loadFiles(draft).then((kept) =>
      setFiles((chosen) => (chosen.length > 0 ? chosen : kept)),
    );
  }, [draft]);
  function set(next: readonly File[]): void {
    setFiles(next);
    void keepFiles(draft, next);
  }
  async function send<T>(upload: (file: File) => Promise<T>): Promise<T[]> {
    if (files.length > MOST) throw new InputError(t.tooMany({ most: MOST }));
    const sent: T[] = [];
    try {
      for (const file of files) {
        setSending(sent.length + 1);
        sent.push(await upload(await shrink(file)));
      }
    } finally {
      setSending(undefined);
    }
    return sent;
  }
  return { files, set, sending, send };
}

const isSame = (a: File, b: File): boolean => a.name === b.name && a.size === b.size;

const addTo =
  ({ files, set }: Photos) =>
  (more: File[]): void =>
    set([...files, ...more.filter((one) => !files.some((old) => isSame(old, one)))]);

/** One small button. A phone offers its camera among the sources of the photos. */
export const PhotoButton = ({ of }: { of: Photos }): VNode => (
  <Source icon={Camera} text={t.choose} onPick={addTo(of)} isIconOnly />
);

export const PhotoPicker = ({ of }: { of: Photos }): VNode => (
  <div class="mb-3">
    <ChosenPhotos of={of} />
    {of.sending === undefined && (
      <div class="d-flex flex-wrap gap-2">
        <Source icon={Camera} text={t.take} onPick={addTo(of)} isCamera />
        <Source icon={ImagePlus} text={t.choose} onPick={addTo(of)} />
      </div>
    )}
  </div>
);

export function ChosenPhotos({ of: { files, set, sending } }: { of: Photos }): VNode {
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const form = ref.current?.closest("form");
    const discard = (): void => set([]);
    form?.addEventListener("discard", discard);
    return () => form?.removeEventListener("discard", discard);
  }, [set]);
  return (
    <div ref={ref}>
      {files.length > 0 && (
        <div class="d-flex flex-wrap gap-2 mb-2">
          {files.map((file) => (
            <Preview
              key={`${file.name} ${file.size}`}
              file={file}
              onRemove={() => set(files.filter((one) => one !== file))}
            />
          ))}
        </div>
      )}
      {sending !== undefined && (
        <label class="d-block small" aria-live="polite">
          {t.sending({ at: sending, all: files.length })}
          <progress
            class="upload d-block w-100"
            max={files.length}
            value={sending - 0.5}
          />
        </label>
      )}
    </div>
  );
}

export function Source(props: {
  icon: LucideIcon;
  text: string;
  isCamera?: true;
  isSingle?: true;
  isIconOnly?: true;
  onPick: (files: File[]) => void;
}): VNode {
  const id = useId();
  return (
    <span class={`picker position-relative ${props.isCamera ? "camera" : ""}`}>
      <input
        id={id}
        class="visually-hidden"
        type="file"
        accept="image/*"
        {...(props.isCamera ? { capture: "environment" } : { multiple: !props.isSingle })}
        onChange={({ currentTarget }) => {
          props.onPick([...(currentTarget.files ?? [])]);
          // So that a photo that was removed can be chosen again.
          currentTarget.value = "";
        }}
      />
      <label class="btn btn-secondary" for={id}>
        <props.icon aria-hidden="true" />
        <span class={props.isIconOnly ? "visually-hidden" : ""}>{props.text}</span>
      </label>
    </span>
  );
}

/** Empty without a file. */
export function useObjectUrl(file: File | null | undefined): string {
  const url = useMemo(() => (file ? URL.createObjectURL(file) : ""), [file]);
  useEffect(() => () => URL.revokeObjectURL(url), [url]);
  return url;
}

function Preview({ file, onRemove }: { file: File; onRemove: () => void }): VNode {
  const url = useObjectUrl(file);
  return (
    <div class="position-relative">
      <Picture class="thumbnail" src={url} name={file.name} />
      <button
        type="button"
        class="btn btn-sm btn-secondary position-absolute top-0 end-0 m-1 p-1"
        aria-label={t.remove({ name: file.name })}
        onClick={onRemove}
      >
        <X aria-hidden="true" />
      </button>
    </div>
  );
}
