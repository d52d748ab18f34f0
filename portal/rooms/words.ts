import { words } from "../language/language.ts";

export const t = words({
  rooms: ["Rooms", "Räume", "Приміщення"],
  book: ["Book", "Buchen", "Забронювати"],
  bookings: ["Bookings", "Buchungen", "Бронювання"],
  noRooms: [
    "This building has nothing to book yet.",
    "In diesem Haus gibt es noch nichts zu buchen.",
    "У цьому будинку ще нічого бронювати.",
  ],
  noBookings: [
    "There are no bookings here.",
    "Hier gibt es keine Buchungen.",
    "Тут немає бронювань.",
  ],
  free: ["Free of charge", "Kostenlos", "Безкоштовно"],
  closed: ["Closed", "Geschlossen", "Зачинено"],
  needsApproval: [
    "The management approves each booking",
    "Die Verwaltung bestätigt jede Buchung",
    "Кожне бронювання підтверджує управитель",
  ],
  earlier: ["The week before", "Die Woche davor", "Попередній тиждень"],
  later: ["The week after", "Die Woche danach", "Наступний тиждень"],
  noTimes: [
    "Nothing can be booked on this day.",
    "An diesem Tag ist nichts buchbar.",
    "На цей день нічого забронювати.",
  ],
  chooseOne: ["Choose a time.", "Wählen Sie eine Zeit.", "Оберіть час."],
  chooseSpan: [
    "Choose when to begin. For a longer time, also choose the last part.",
    "Wählen Sie den Beginn. Für eine längere Zeit wählen Sie danach den letzten Abschnitt.",
    "Оберіть початок. Для довшого часу оберіть також останній відрізок.",
  ],
  taken: ["Taken", "Belegt", "Зайнято"],
  wait: ["Join the waiting list", "Auf die Warteliste", "Стати в чергу"],
  weTellYou: [
    "We tell you if this time becomes free, and keep it for you for a while.",
    "Wird diese Zeit frei, sagen wir Bescheid und halten sie eine Weile für Sie.",
    "Якщо цей час звільниться, ми повідомимо й ненадовго притримаємо його для вас.",
  ],
  keptUntil: ["Kept for you until", "Reserviert bis", "Притримано до"],
  leave: ["Leave the waiting list", "Warteliste verlassen", "Вийти з черги"],
  coming: ["Coming", "Kommende", "Майбутні"],
  past: ["Past", "Vergangene", "Минулі"],
  toApprove: ["To approve", "Zu bestätigen", "На підтвердження"],
  series: ["Series of bookings", "Buchungsserie", "Серія бронювань"],
  status: ["Status", "Status", "Стан"],
  when: ["When", "Wann", "Коли"],
  who: ["For", "Für", "Для кого"],
  price: ["Price", "Preis", "Ціна"],
  refund: ["Refund", "Erstattung", "Повернення"],
  reason: ["Reason", "Grund", "Причина"],
  heldUntil: [
    (at: string) => `Please pay by ${at}; after that the time becomes free again.`,
    (at) => `Bitte zahlen Sie bis ${at} Uhr; danach wird die Zeit wieder frei.`,
    (at) => `Сплатіть до ${at}, інакше цей час знову звільниться.`,
  ],
  pay: ["Pay", "Bezahlen", "Сплатити"],
  checkIn: ["I am here", "Ich bin da", "Я на місці"],
  toCalendar: ["Add to my calendar", "In meinen Kalender", "Додати в календар"],
  approve: ["Approve", "Bestätigen", "Підтвердити"],
  approveAll: ["Approve all", "Alle bestätigen", "Підтвердити всі"],
  reject: ["Reject", "Ablehnen", "Відхилити"],
  cancel: ["Cancel the booking", "Buchung stornieren", "Скасувати бронювання"],
  refunded: [
    (sum: string) => `${sum} will be refunded.`,
    (sum) => `${sum} werden erstattet.`,
    (sum) => `Буде повернено ${sum}.`,
  ],
  notRefunded: [
    "Nothing will be refunded.",
    "Es wird nichts erstattet.",
    "Кошти не повертаються.",
  ],
  addRoom: ["Add a room", "Raum anlegen", "Додати приміщення"],
  name: ["Name", "Name", "Назва"],
  description: ["Description", "Beschreibung", "Опис"],
  unit: ["Booked and priced", "Buchung und Preis", "Бронювання й ціна"],
  capacity: [
    "Bookings at the same time",
    "Gleichzeitige Buchungen",
    "Одночасних бронювань",
  ],
  quota: [
    "Weekly limit per resident",
    "Wochenlimit je Bewohner",
    "Тижневий ліміт на мешканця",
  ],
  openingHours: ["Open", "Geöffnet", "Відчинено"],
  from: ["From", "Von", "З"],
  to: ["Until", "Bis", "До"],
  otherHours: ["Add other hours", "Weitere Zeiten", "Додати інші години"],
  closedForNow: ["Closed for now", "Vorübergehend geschlossen", "Тимчасово зачинено"],
  affected: [
    "Bookings that no longer fit",
    "Buchungen, die nicht mehr passen",
    "Бронювання, які вже не підходять",
  ],
  keepThem: ["Keep them", "Behalten", "Залишити"],
  cancelThem: [
    "Cancel them, with a reason and a full refund",
    "Stornieren, mit Grund und voller Erstattung",
    "Скасувати з причиною й повним поверненням",
  ],
});

export const per = words({
  hour: ["per hour", "pro Stunde", "за годину"],
  half_day: ["per half-day", "pro halben Tag", "за пів дня"],
  day: ["per day", "pro Tag", "за день"],
});

export const statuses = words({
  pending_payment: ["Waits for payment", "Wartet auf Zahlung", "Очікує оплати"],
  pending_approval: [
    "Waits for approval",
    "Wartet auf Bestätigung",
    "Очікує підтвердження",
  ],
  confirmed: ["Confirmed", "Bestätigt", "Підтверджено"],
  checked_in: ["In use", "In Benutzung", "Використовується"],
  completed: ["Over", "Vorbei", "Завершено"],
  cancelled: ["Cancelled", "Storniert", "Скасовано"],
  rejected: ["Rejected", "Abgelehnt", "Відхилено"],
  expired: ["Expired", "Verfallen", "Прострочено"],
  no_show: ["Not used", "Nicht genutzt", "Не використано"],
});

export const waits = words({
  waiting: ["On the waiting list", "Auf der Warteliste", "У черзі"],
  offered: ["Free for you", "Frei für Sie", "Вільно для вас"],
  booked: ["Booked", "Gebucht", "Заброньовано"],
  lapsed: ["Expired", "Verfallen", "Прострочено"],
  left: ["Left", "Verlassen", "Ви вийшли з черги"],
});

const TAKEN = [
  "Somebody was quicker. Please choose another time.",
  "Jemand war schneller. Bitte wählen Sie eine andere Zeit.",
  "Хтось вас випередив. Оберіть інший час.",
] as const;

export const explain = words({
  SLOT_TAKEN: TAKEN,
  BOOKING_CONTESTED: TAKEN,
  QUOTA_REACHED: [
    "You have reached the limit for this week.",
    "Sie haben das Limit für diese Woche erreicht.",
    "Ви вичерпали ліміт на цей тиждень.",
  ],
  ALREADY_WAITING: [
    "You are on the waiting list already.",
    "Sie stehen schon auf der Warteliste.",
    "Ви вже в черзі.",
  ],
  BOOKING_STARTED: [
    "The booking has begun. Only the staff can end it.",
    "Die Buchung hat begonnen. Nur das Personal kann sie beenden.",
    "Бронювання вже почалося. Завершити його може лише персонал.",
  ],
  CHECK_IN_TOO_EARLY: [
    "It is too early. Try again shortly before your time.",
    "Es ist zu früh. Versuchen Sie es kurz vor Ihrer Zeit.",
    "Ще зарано. Спробуйте незадовго до свого часу.",
  ],
  BOOKINGS_AFFECTED: [
    "Some bookings no longer fit. Choose above what happens to them, and save again.",
    "Einige Buchungen passen nicht mehr. Wählen Sie oben, was mit ihnen geschieht, und speichern Sie erneut.",
    "Деякі бронювання вже не підходять. Оберіть вище, що з ними зробити, і збережіть ще раз.",
  ],
});
