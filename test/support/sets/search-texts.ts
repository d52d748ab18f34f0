/** The notices and documents of one invented house, written by a model: id | title | text. */

export const rowsOf = (table: string): string[][] =>
  table
    .trim()
    .split("\n")
    .map((line) => line.split(" | "));

export const TEXTS = rowsOf(`
lift | Lift out of service | The lift will be out of service from 12 to 14 May while its cables are replaced. If you need help with shopping, ring Mr. Okafor in flat 2.
bins | Bin collection | The grey bins are emptied every Tuesday morning. Paper and cardboard are collected on the first Friday of the month. Please flatten boxes.
quiet | House rules: quiet hours | Quiet hours are from 22:00 to 7:00 and all day on Sundays. Drilling and hammering are permitted on weekdays until 18:00.
pets | Keeping animals | Cats and small animals need no permission. Dogs require the written consent of the management and must be on a lead in the courtyard.
parcels | Deliveries | Couriers leave parcels in the lockers next to the letterboxes. Anything not collected within seven days goes back to the sender.
laundry | Laundry room | The laundry room is open daily from 7:00 to 21:00. One wash costs €2.50, paid by card. Empty the dryer's filter after use.
bikes | Bicycle storage | Bicycles belong in the shed behind the building. Abandoned ones without a tag will be removed on 30 June.
keys | Lost keys | Report a lost key to the office at once. A replacement costs €45 and takes about a week. If you are locked out at night, call the locksmith on 030 555 0142.
bbq | Barbecues | Charcoal barbecues are forbidden on balconies. You may use the brick one in the garden until 21:00.
guest | Guest apartment | Residents can reserve the guest apartment for visitors for up to five nights. The price is €35 per night, including bed linen.
internet | Fibre installation | Fibre broadband will be installed in all flats between 3 and 7 November. The technician needs access to your hallway for about an hour.
rent | Paying your rent | Rent is due on the third working day of each month. Please pay by standing order and quote your flat number as the reference.
notice | Ending your tenancy | You must give three months' notice in writing. The deposit is returned within six weeks after the handover.
gym | Fitness room | The fitness room on the top floor is open from 6:00 to 22:00. Children under 16 must be accompanied by an adult.
smoking | No smoking in common areas | Smoking is prohibited in the stairwell, the corridors and the basement. There is an ashtray outside the back entrance.
pests | Pest control | Mice have been seen near the compost. A pest controller will put down bait on 9 April. Keep children away from the black boxes.
windows | Window cleaning | The outside of all windows will be cleaned on 21 September. Please take flower pots off the sills.
sublet | Subletting | Subletting a room needs the landlord's approval. Holiday lets through online platforms are not permitted.
meeting | Eigentümerversammlung | Die nächste Eigentümerversammlung findet am 18. März 2027 um 19 Uhr im Gemeindesaal statt. Wer verhindert ist, kann eine Vollmacht erteilen.
heating | Heizperiode | Die Heizung wird am 1. Oktober eingeschaltet. Wenn ein Heizkörper gluckert oder kalt bleibt, entlüften Sie ihn bitte mit dem Vierkantschlüssel.
water | Wasserabstellung | Wegen Arbeiten an der Steigleitung wird das Wasser am 6. Februar von 8 bis 13 Uhr abgestellt. Bitte füllen Sie vorher einige Eimer.
bulky | Sperrmüll | Der Sperrmüll wird am 24. April abgeholt. Möbel und Matratzen bitte erst am Vorabend an die Straße stellen. Farben und Lacke werden nicht mitgenommen.
caretaker | Unser Hausmeister | Hausmeister Herr Brandt ist Mo. bis Fr. von 8 bis 12 Uhr unter Tel. 030 555 0177 erreichbar. Seine Werkstatt liegt im 2. Hinterhof.
garage | Stellplätze in der Tiefgarage | In der Tiefgarage sind zwei Stellplätze frei. Ein Stellplatz kostet 60 Euro im Monat. Die Einfahrt ist 1,90 m hoch.
detectors | Prüfung der Rauchwarnmelder | Die Rauchwarnmelder werden am 11. Januar zwischen 9 und 15 Uhr geprüft. Wer nicht zu Hause ist, gibt den Schlüssel bitte beim Nachbarn ab.
snow | Winterdienst | Den Gehweg räumt und streut die Fa. Nordmann werktags bis 7 Uhr. Streugut steht in der Kiste neben dem Tor.
costs | Betriebskostenabrechnung | Die Betriebskostenabrechnung wird bis zum 30. Juni verschickt. Nachzahlungen sind innerhalb von 30 Tagen fällig. Belege können Sie im Büro einsehen.
mould | Richtig lüften | Um Schimmel zu vermeiden, lüften Sie dreimal täglich fünf Minuten bei weit geöffnetem Fenster. Schränke sollten ca. 10 cm Abstand zur Außenwand haben.
prams | Kinderwagen im Treppenhaus | Kinderwagen und Rollatoren dürfen unter der Treppe im Erdgeschoss stehen. Schuhe und Regale sind im Treppenhaus aus Brandschutzgründen verboten.
party | Sommerfest | Unser Sommerfest steigt am 3. Juli ab 15 Uhr im Innenhof. Getränke stellt die Verwaltung, Salate und Kuchen bringt jeder selbst mit.
charging | Wallboxen | Elektroautos können an den zwei Wallboxen neben der Zufahrt geladen werden. Die Kilowattstunde kostet 39 Cent.
chimney | Schornsteinfeger | Der Schornsteinfeger kommt am 15. November und misst die Abgase der Gasthermen. Bitte halten Sie das Gerät frei zugänglich.
scaffold | Fassadensanierung | Ab dem 2. August steht für ca. acht Wochen ein Gerüst an der Straßenseite. Die Fassade wird gedämmt und neu gestrichen.
dish | Satellitenschüsseln | Satellitenschüsseln dürfen nicht am Balkon montiert werden. Fernsehen empfangen Sie über den Kabelanschluss im Wohnzimmer.
drains | Verstopfte Abflüsse | Feuchttücher, Fett und Katzenstreu gehören nicht in die Toilette. Bei einer Verstopfung rufen Sie den Rohrdienst unter 030 555 0190 an.
nameplate | Namensschilder | Namensschilder für Klingel und Briefkasten bestellen Sie bei der Verwaltung. Ein Schild kostet 8 Euro. Bitte keine Zettel ankleben.
power | Відключення електроенергії | Електроенергію вимкнуть 17 жовтня з 10:00 до 16:00 через заміну трансформатора. Заздалегідь зарядіть телефони.
shelter | Укриття | Найближче укриття розташоване в школі на вул. Шевченка, 12. Під час повітряної тривоги двері відчинені цілодобово.
meters | Показники лічильників | Показники лічильників передавайте до 25 числа кожного місяця через застосунок. Інакше нарахування буде за середнім споживанням.
intercom | Новий домофон | Новий домофон запрацює 5 грудня. Кожна квартира безкоштовно отримає два брелоки в голови правління.
playground | Дитячий майданчик | Дитячий майданчик закритий до 20 травня, бо там міняють гойдалки та пісок. Грати з м'ячем можна на стадіоні.
roof | Ремонт покрівлі | Ремонт покрівлі почнеться 8 червня і триватиме три тижні. Якщо протікає стеля, повідомте диспетчера.
cameras | Відеоспостереження | Камери встановлено біля входу та на сходах. Записи зберігаються 14 днів, їх видають лише на запит поліції.
batteries | Збір батарейок | Використані батарейки та лампи залишайте в помаранчевому контейнері у вестибюлі. Його вивозять раз на квартал.
generator | Генератор | Генератор живить насоси та освітлення, коли немає струму. Внесок на пальне становить 200 грн з квартири.
trees | Обрізка дерев | Дерева у дворі обрізатимуть 14 березня. Просимо не залишати автомобілі під тополями.
ramp | Пандус | Пандус для людей на кріслах колісних облаштовано біля другого під'їзду. Поручні встановлять у вересні.
office | Години прийому бухгалтера | Бухгалтер приймає щосереди з 17:00 до 19:00 у кімнаті правління. Там можна отримати довідку про відсутність заборгованості.
pigeons | Не годуйте голубів | Годувати голубів біля будинку заборонено. Послід псує підвіконня та приваблює комах.
insurance | Страхування будинку | Поліс будинку покриває пожежу, бурю та прорив труб. Особисті речі мешканців не застраховано.
pool | Басейн | Басейн працює з 1 червня до 31 серпня. Плавати можна лише в шапочці. Абонемент коштує 900 грн.
library | Обмін книжками | Полиця для обміну книжками стоїть на першому поверсі. Беріть безкоштовно і приносьте свої.
barrier | Шлагбаум | Шлагбаум відкривається дзвінком із зареєстрованого номера. Пульт коштує 350 грн.
cleanup | Весняна толока | Толока відбудеться 12 квітня о 10:00. Будемо садити квіти й фарбувати лавки. Рукавички та граблі видамо.
`).map(([id = "", title = "", body = ""]) => ({ id, title, body }));
