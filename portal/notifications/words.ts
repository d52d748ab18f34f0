import { words } from "../language/language.ts";

export const t = words({
  title: ["Notifications", "Mitteilungen", "Сповіщення"],
  none: [
    "You have no notifications.",
    "Sie haben keine Mitteilungen.",
    "У вас немає сповіщень.",
  ],
  isNew: ["New", "Neu", "Нове"],
  read: ["Mark as read", "Als gelesen markieren", "Позначити прочитаним"],
  readAll: [
    "Mark all as read",
    "Alle als gelesen markieren",
    "Позначити всі прочитаними",
  ],
});
