import { words } from "../language/language.ts";

export const t = words({
  messages: ["Messages", "Nachrichten", "Розмови"],
  begin: ["New message", "Neue Nachricht", "Нове повідомлення"],
  none: [
    "No messages yet. You can write to the management and to your neighbours.",
    "Noch keine Nachrichten. Sie können der Verwaltung und Ihren Nachbarn schreiben.",
    "Повідомлень ще немає. Ви можете написати управлінню та сусідам.",
  ],
  unread: [
    (all: number) => `${all} new`,
    (all) => `${all} neu`,
    (all) => `нових: ${all}`,
  ],
  management: ["Management", "Verwaltung", "Управління"],
  neighbours: ["Neighbours", "Nachbarn", "Сусіди"],
  find: ["Find by name", "Nach Namen suchen", "Знайти за іменем"],
  nobody: ["Nobody was found.", "Niemand gefunden.", "Нікого не знайдено."],
  write: ["Write", "Schreiben", "Написати"],
  writeTo: [
    (name: string) => `Write to ${name}`,
    (name) => `Schreiben an ${name}`,
    (name) => `Написати: ${name}`,
  ],
  manager: ["Manager", "Verwaltung", "Управитель"],
  staff: ["Caretaker", "Hausbetreuung", "Працівник будинку"],
  provider: ["Provider", "Dienstleister", "Постачальник послуг"],
  message: ["Your message", "Ihre Nachricht", "Ваше повідомлення"],
  empty: [
    "Write the first message.",
    "Schreiben Sie die erste Nachricht.",
    "Напишіть перше повідомлення.",
  ],
  you: ["You", "Sie", "Ви"],
  block: ["Block", "Blockieren", "Заблокувати"],
  unblock: ["Unblock", "Freigeben", "Розблокувати"],
  blocking: [
    "Neither of you can write to the other until you unblock this person.",
    "Sie können einander nicht mehr schreiben, bis Sie die Person wieder freigeben.",
    "Ви не зможете писати одне одному, доки не розблокуєте цю людину.",
  ],
});
