/** What tickets are called wherever they are listed. */
import type { VNode } from "preact";
import type { Ticket } from "../api/api.ts";
import { words } from "../language/language.ts";
import { Badge, type Tone } from "../ui/page.tsx";

export const statuses = words({
  open: ["Open", "Offen", "Відкрита"],
  in_progress: ["In progress", "In Arbeit", "У роботі"],
  deferred: ["Deferred", "Zurückgestellt", "Відкладена"],
  resolved: ["Resolved", "Gelöst", "Вирішена"],
  closed: ["Closed", "Abgeschlossen", "Закрита"],
  cancelled: ["Cancelled", "Abgebrochen", "Скасована"],
});

export const priorities = words({
  low: ["Low", "Niedrig", "Низький"],
  normal: ["Normal", "Normal", "Звичайний"],
  high: ["High", "Hoch", "Високий"],
  urgent: ["Urgent", "Dringend", "Терміновий"],
});

export const categories = words({
  plumbing: ["Water", "Wasser", "Вода"],
  heating: ["Heating", "Heizung", "Опалення"],
  electrical: ["Electricity", "Strom", "Електрика"],
  appliance: ["Appliance", "Gerät", "Техніка"],
  structural: ["Walls, doors, windows", "Wände, Türen, Fenster", "Стіни, двері, вікна"],
  elevator: ["Lift", "Aufzug", "Ліфт"],
  cleaning: ["Cleaning", "Reinigung", "Прибирання"],
  security: ["Security", "Sicherheit", "Безпека"],
  noise: ["Noise", "Lärm", "Шум"],
  other: ["Other", "Sonstiges", "Інше"],
});

export const terms = words({
  report: ["Report a problem", "Problem melden", "Повідомити про проблему"],
  own: ["My reports", "Meine Meldungen", "Мої заявки"],
  numbered: [
    (number: number) => `No. ${number}`,
    (number) => `Nr. ${number}`,
    (number) => `№ ${number}`,
  ],
});

const TONES: Partial<Record<Ticket["status"] | Ticket["priority"], Tone>> = {
  open: "warning",
  in_progress: "info",
  resolved: "success",
  high: "warning",
  urgent: "danger",
};

export const Status = ({ of }: { of: Ticket["status"] }): VNode => (
  <Badge tone={TONES[of]}>{statuses[of]}</Badge>
);

export const Priority = ({ of }: { of: Ticket["priority"] }): VNode => (
  <Badge tone={TONES[of]}>{priorities[of]}</Badge>
);

export const hasEnded = ({ status }: Ticket): boolean =>
  status === "closed" || status === "cancelled";

export const isOverdue = ({ status, dueAt }: Ticket): boolean =>
  (status === "open" || status === "in_progress") && Date.parse(dueAt) < Date.now();
