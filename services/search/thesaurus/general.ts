/**
 * The thesaurus of general words, which say little on their own, such as "new". They count less in the ranking, and an
 * answer to a question need not contain them. Each line lists synonyms as English | German | Ukrainian, and `_` joins
 * the words of a phrase.
 */
export const GENERAL_THESAURUS = `
broken faulty defective fault fail down out_of_order out_of_service not_working | kaputt defekt störung ausfall ausgefallen außer_betrieb | зламаний зламатися поломка несправний не_працює
repair fix mend | reparatur reparieren instandsetzung beheben | ремонт ремонтувати лагодити полагодити відремонтувати
replace replacement change renew | austausch ersetzen ersatz wechseln ändern erneuern | заміна замінити міняти поміняти змінити
install installation fit mount attach put_up | montieren anbringen einbauen installieren montage aufstellen | встановити встановлено встановлення монтаж облаштовано
off shutdown disconnect cut turn_off shut_off switch_off | abstellen abgestellt abschalten abgeschaltet abstellung ausschalten | вимкнути відключити відключать відключення вимкнення перекрити
start begin turn_on switch_on go_up | beginn beginnen anfangen starten einschalten eingeschaltet | почати початок почне почнеться увімкнути включити запрацює
end finish | ende enden fertig | кінець закінчити завершити
open opening close closed shut hours | öffnen geöffnet offen öffnungszeit schließen geschlossen gesperrt sprechzeit | відкрити відкривати відчинити відчинений закритий закрити зачинений графік прийом приймати
work run operate | funktionieren betrieb arbeiten laufen | працювати робота
allow permit permission consent approval forbidden prohibited ban ok okay | erlaubt erlaubnis gestattet genehmigung zustimmung verboten verbot untersagt dürfen | дозвіл дозволено дозволяти заборонено заборона
cost price fee charge expensive cheap much | kosten preis gebühr teuer betrag euro | коштувати ціна вартість тариф внесок гроші грн
pay payment transfer due | zahlen bezahlen zahlung überweisen überweisung fällig | платити оплата сплатити оплатити платіж
free | kostenlos gratis umsonst frei | безкоштовно безплатно вільний
collect collection empty pickup pick_up | abholen abgeholt abholung leeren leerung abfuhr | вивіз вивозити забирати збір
dispose disposal discard throw dump get_rid throw_away | entsorgen entsorgung wegwerfen loswerden rausstellen | викинути викидати здати здавати утилізація
keep store leave put belong park | abstellen stellen stehen lassen lagern aufbewahren halten haltung gehören | зберігати тримати залишати залишити ставити поставити
reserve reservation booking book hire | buchen buchung reservieren reservierung | бронювати забронювати бронювання
cancel cancellation | stornieren absagen | скасувати скасування
order request apply | bestellen beantragen | замовити замовлення
report submit send notify tell | melden mitteilen schicken verschicken abgeben abgegeben | повідомити передати передавати подавати подати надіслати
phone telephone call ring contact reach number | telefon tel telefonnummer nummer anrufen rufen erreichen erreichbar kontakt handy | телефон номер дзвонити подзвонити зателефонувати дзвінок контакт
get receive obtain find found | bekommen erhalten kriegen finden holen | отримати взяти брати знайти видавати
come arrive | kommen | прийти приходити приїхати
return back | zurück zurückgeben | повернути повернення
lose lost missing | verlieren verloren vermisst | загубити втратити
use | nutzen benutzen nutzung verwenden | користуватися використовувати використаний
need require necessary | brauchen benötigen nötig | потрібний потреба
help assistance | hilfe helfen hilft | допомога допомогти
prevent avoid stop | vermeiden verhindern vorbeugen | запобігти уникнути
remove clear | entfernen räumen beseitigen | прибрати видалити усунути
cover include | abdecken enthalten inklusive | покривати включати
stay remain last take | bleiben dauern dauer | тривати залишатися
play | spielen | грати гратися погратися
date time day schedule appointment deadline | termin datum uhrzeit zeit tag frist | дата час день число термін розклад
long | lang | довго
new | neu | новий
old used | alt leer gebraucht | старий
next nearest near | nächste nähe | наступний найближчий поруч
fast quick | schnell | швидкий
big large | groß | великий
small little | klein | малий маленький
building house block | haus gebäude wohnanlage | будинок будинку будівля дім
resident people person | bewohner leute person | мешканець мешканці люди
place space spot area | platz ort | місце
problem issue trouble | problem ärger | проблема
information info known news | information infos bekannt | інформація відомо новини
night overnight evening | nacht nachts abend abends | ніч вночі нічний вечір ввечері
morning | morgens vormittag | ранок вранці зранку
today tomorrow | heute morgen | сьогодні завтра
daily | täglich | щодня
week weekly | woche wöchentlich | тиждень тижні щотижня
weekend saturday sunday | wochenende samstag sonntag | вихідні субота неділя
weekday | werktag wochentag | будні
month monthly | monat monatlich | місяць щомісяця
year annual yearly | jahr jährlich | рік року щороку
summer | sommer | літо влітку
spring | frühling frühjahr | весна весняний
autumn | herbst | осінь восени
`;

/**
 * Filler words in English, German and Ukrainian, such as "really" and "anybody". They are removed from a query, unless
 * it has no other words.
 */
export const FILLERS = `
im ive id cant wont didnt arent wheres whos hows no yes up out again still yet just really also too very ever actually
anyone anybody someone somebody something anything somewhere anywhere myself ourselves doing going getting go want like
know must shall might until till before after during many often hi hello thanks
darf kann können könnte muss müssen soll sollen wird werden wurde gibt geht habe haben hab man mir mich uns unser unsere
meinen meinem meiner eines kein keine ab bis um nach über gegen noch schon denn mal bitte eigentlich wieder auch jemand
etwas wen wem wohin woher wieso viel wieviel oft hier da dass ob statt hallo danke
можна треба потрібно буде будуть був була було немає нема мені мене мій моя моє мої наш наша наше нас нам вже ще скільки
куди звідки якого якої котрої котрій якщо щоб по при через біля хтось щось будь ласка підкажіть скажіть саме тут
`;
