/** Written by `npm run triage:train`. `model.ts` explains the numbers. */
export const WEIGHTS: string = `
!electricity 0 -4 1 -2 2 41 3 -3 4 -3 5 -3 7 -7 8 -3 10 4 12 -3 13 -3 14 -3 16 -4 17 -4 18 -2
!electricity+above 2 3 6 11 10 -5
!electricity+ajar 2 5 3 -2 10 -2
!electricity+appliance 2 4 10 -2 11 5
!electricity+assault 2 6 15 -4
!electricity+bare 2 4 10 -6 14 6
!electricity+basin 2 7 9 -4
!electricity+beating 2 -2 13 5 15 5 18 -5
!electricity+broken 1 -4 2 2 10 2 14 6
!electricity+burn 1 -8 2 2 10 6
!electricity+burnt 1 -2 2 6
!electricity+burst 7 -6 14 7
!electricity+cabin 2 6 12 -2
!electricity+ceiling 1 5 2 2 7 -2 10 -2
!electricity+cellar 1 -3 2 -3 6 -3 7 -5 9 -4 10 6 14 3 18 16
!electricity+close 10 7
!electricity+cold 2 -2 11 6 13 -3
!electricity+door 1 5 2 -3 10 9 14 -3
!electricity+drip 2 5 9 -2 10 -2
!electricity+entrance 2 -3 10 5
!electricity+fall 2 5 10 -3
!electricity+fitting 1 6 2 -7 10 -3 14 8
!electricity+flood 2 7 7 -2 9 8 14 -4 18 -6
!electricity+flow 1 5 2 10 7 -4 9 -2 10 -4 15 -2
!electricity+gas 2 -7 9 6 10 4 11 6 13 3 14 -3 18 -6
!electricity+gush 10 6 18 -5
!electricity+heater 2 -4 11 6
!electricity+help 2 -2 9 8 11 6 13 -3 14 -4 18 -4
!electricity+hot 1 8 10 -5 11 5 13 -3
!electricity+key 2 7 15 2 18 -4
!electricity+lamp 1 5 2 6 7 -2 10 -3
!electricity+leave 2 4
!electricity+lift 2 6 12 -2
!electricity+loose 6 4 10 9 14 -3
!electricity+lying 2 9 10 -3 16 -2
!electricity+meter 2 -4 7 -6 9 11 10 -4 18 12
!electricity+move 2 6 6 -5
!electricity+much 2 6 7 -2
!electricity+news 2 9 3 -3 15 -4
!electricity+noise 1 2 2 -6 10 13 17 -5
!electricity+open 2 11 6 -5 10 -4
!electricity+paper 2 -5 10 9 14 -5 15 4 18 -2
!electricity+past 7 -6 10 5 14 7 18 -5
!electricity+person 2 15 6 -5 10 -2 11 4 13 -3 15 3 17 -3 18 -5
!electricity+pipe 2 -6 7 -6 11 10 13 -3 14 7
!electricity+power 2 -4 10 10 11 6 13 -3 18 -3
!electricity+room 9 7 10 -5 14 2 18 -4
!electricity+routine 9 9 10 5 14 -4 18 -8
!electricity+shock 2 21 9 -3 13 -3 14 -2 18 -2
!electricity+smell 1 -2 2 9 10 -4
!electricity+smoke 1 2
!electricity+socket 1 -5 2 23 7 -2 9 -2 10 -5
!electricity+spark 1 3 2 13 6 2 10 -4 12 -2 13 2 14 -2 17 -2 18 -4
!electricity+squeak 2 -3 10 4
!electricity+street 2 11 10 -8
!electricity+stuck 2 -2 10 4 14 5 17 -3
!electricity+supposed 2 6
!electricity+surface 2 -5 14 6
!electricity+touch 2 10 10 -4
!electricity+wall 2 14 6 -6 10 -3 14 -2
!electricity+water 0 -2 1 -4 2 2 7 -7 10 4 11 3 13 -3 14 3 15 2 18 8
!electricity+way 2 4 6 -5 10 8
!electricity+we 2 3 7 -5 10 5 14 5 17 -2 18 2
!electricity+weapon 2 3 3 -2
!electricity+wet 2 3
!electricity+wire 2 12 6 -2 10 3 16 -2
!electricity:0 0 -2 1 -7 2 29 6 -2 10 -10 11 3 13 -4 14 3 16 -2
!electricity:1 0 -2 1 -3 2 12 7 -12 9 5 10 3 11 3 13 -3 14 2 16 -3 18 6
!electricity:2 2 5 3 -2 8 -2 10 14 16 -2 17 -2 18 -2
!electricity:3 2 33 9 -5 10 -2 11 -2 13 -4 14 -4 15 -2 18 -3
!electricity:4 0 -2 1 4 2 22 3 -2 5 -2 6 3 7 -2 9 -2 10 -6 12 -2 13 3 14 -3 16 -2 17 -3 18 -5
!entrance 0 -3 1 -3 2 -2 3 3 4 -3 5 -4 6 -4 7 -3 8 15 9 -2 10 -2 11 -2 12 2 14 10 15 -9 16 5 18 4
!entrance+above 8 -5 14 2 15 -2 18 7
!entrance+ajar 2 2 3 -2 8 9 10 -2 15 -3 16 -2 18 9
!entrance+appliance 8 -2 13 10 14 -3
!entrance+basin 9 6 16 -5
!entrance+beating 8 2
!entrance+blocked 8 4 9 6 16 -5
!entrance+broken 3 -3 6 -2 7 -2 8 -2 12 -2 14 11 15 -2 16 13 17 -2 18 -3
!entrance+burst 8 -3 14 6
!entrance+ceiling 8 -2 14 4
!entrance+cellar 5 4
!entrance+close 16 -2 17 6 18 -2
!entrance+cold 8 -3 14 5
!entrance+collapse 5 -3 12 4
!entrance+denied 8 -5 14 7
!entrance+dirt 8 -6 9 5 14 -4 16 3 17 6 18 -2
!entrance+door 3 -2 5 -2 9 -2 10 -2 12 3 13 2 14 9 15 -3 17 -3 18 6
!entrance+entrance 1 -2 3 4 6 -2 7 -2 8 8 12 -2 14 -2 15 -2 16 8 18 -4
!entrance+fall 8 -2 14 6
!entrance+fire 8 3
!entrance+fitting 8 -4 14 6
!entrance+floor 8 -3 14 2 16 4
!entrance+gas 8 -3 14 3
!entrance+help 6 3 16 -2
!entrance+hotWater 8 -2 14 4
!entrance+inside 6 -2 8 6 16 -3
!entrance+intruder 3 14 8 9 10 -2 12 -2 14 -5 15 -8 16 -4 17 -3 18 10
!entrance+key 8 -10 13 5 14 -2 15 -5 18 17
!entrance+lamp 8 -5 10 10 14 -2
!entrance+leave 8 -4 14 7
!entrance+lift 5 -3 8 -5 12 15 14 -4
!entrance+lock 8 11 14 -2 15 -9 17 -2 18 12
!entrance+loose 6 4 8 -3 14 6 16 -4
!entrance+lying 8 -4 14 3 16 6
!entrance+masonry 6 -5 8 18 14 -6
!entrance+meter 8 -2 14 4
!entrance+much 8 -2 9 4 13 5 16 -6 17 5 18 -3
!entrance+news 2 3 3 -2
!entrance+noise 14 -3 17 9 18 -2
!entrance+not-close 1 -2 3 -2 5 -2 8 14 10 -2 12 2 14 4 15 -2 16 -2 18 -3
!entrance+not-hold 8 4
!entrance+not-leave 5 2 8 6 14 -2
!entrance+not-open 14 -3 16 9
!entrance+not-work 8 2 12 -2 14 8
!entrance+open 6 -2 8 9 16 -4
!entrance+paper 8 -4 9 5 14 4 16 -6 17 6 18 -2
!entrance+past 8 5 14 -2 16 4
!entrance+person 8 2 13 4 14 2 15 -2 16 8 17 -2
!entrance+room 8 8 12 -3 14 9
!entrance+sewage 9 6 16 -5
!entrance+smell 14 -2 16 4
!entrance+squeak 14 2
!entrance+stuck 8 2
!entrance+supposed 8 6 14 -3
!entrance+surface 8 5 14 3 15 -2
!entrance+tree 6 5 16 -4
!entrance+vehicle 8 -12 14 5 15 -9 16 10 18 14
!entrance+way 2 3 8 4 10 -2 14 8 16 -2 17 -2 18 -3
!entrance+we 6 -2 8 4 12 2 14 -5 16 4 17 4 18 -3
!entrance+weapon 2 3 3 2 14 -2
!entrance+wire 2 5 3 -2
!entrance+work 8 -3 14 -3 16 10
!entrance:0 1 -2 3 -2 8 32 10 -2 12 -2 14 -10 16 -4 17 7 18 -5
!entrance:1 0 -2 1 -2 5 -2 6 -2 7 -2 8 17 9 -2 10 -3 12 -3 13 -2 15 -11 16 -4 17 -3 18 21
!entrance:2 8 14 14 -4 17 -3
!entrance:3 0 -2 1 -2 2 -2 3 7 4 -2 6 -4 7 -2 8 2 10 3 12 -2 13 -2 14 3 15 -3 16 15 17 -4 18 -4
!entrance:4 0 -2 1 -2 2 -2 3 -2 4 -2 5 -3 6 -2 7 -2 8 18 9 -2 10 -3 11 -2 12 5 13 2 14 9 15 -3 17 -4 18 -3
!falling 0 -3 1 -2 2 -2 3 -3 5 -3 6 18 9 -2 10 -3 11 -3 12 -3 14 2 15 -3 16 8 17 -3
!falling+above 2 -3 4 7 6 9 7 -2 10 -3 13 -2 14 -14 16 5 18 10
!falling+acute 4 -2 6 -2 14 5
!falling+appliance 13 8 14 -2
!falling+basin 7 4 9 -3
!falling+beating 6 5 14 -2 18 -2
!falling+blocked 6 -4 9 5
!falling+broken 4 -3 6 3 8 6 14 -6 16 13 18 -2
!falling+burst 6 2
!falling+ceiling 1 3 2 2 6 6 7 2 9 -4 14 -7 16 3
!falling+cellar 2 7 6 -3 14 -2
!falling+collapse 6 2
!falling+crack 6 2 14 4 16 -2
!falling+dirt 8 -4 14 -4 16 12
!falling+door 6 6 8 -5 16 5
!falling+drip 7 7 9 -5
!falling+entrance 6 12 8 9 14 -12 16 -3
!falling+fall 4 5 6 6 10 4 14 -3 16 -4 18 5
!falling+fitting 6 5 14 3 16 -2
!falling+floor 1 4 6 -6 7 5 14 4 16 -6
!falling+flow 6 -3 7 3 9 -3 14 3
!falling+gas 0 2 6 -4 13 6 14 -6 16 7 18 -2
!falling+hedge 6 -3 10 9 14 -3 16 2 18 -3
!falling+help 4 7 6 -4 14 -2 16 4 18 -3
!falling+ice 6 16 13 6 14 -2 16 -3 17 -2 18 -3
!falling+injured 6 -4 14 8 18 -2
!falling+inside 6 -2 8 6 16 -3
!falling+lamp 10 6 14 -2
!falling+little 6 -12 14 16
!falling+lock 6 7 14 -4
!falling+loose 6 9 10 -4 14 4 16 4 18 -4
!falling+lying 4 -4 16 5
!falling+masonry 0 -2 4 -3 6 -3 8 4 14 15 16 2 18 -2
!falling+meter 16 2
!falling+move 0 5 2 6 6 -5 14 -5
!falling+much 4 4 7 5 9 3 10 4 14 -6 16 4 18 -7
!falling+nobody 16 2
!falling+noise 6 -7 7 3 9 -3 14 12 17 -2
!falling+not-move 14 4 18 -3
!falling+not-stop 6 -5 7 6
!falling+open 2 3 6 -4 8 5 9 -2 14 2
!falling+paper 6 -10 9 6 13 5 14 2 16 10 18 -7
!falling+past 6 3 9 6 14 -4 18 -5
!falling+person 2 3 4 -5 6 -3 10 3 14 6 16 -6 18 9
!falling+piece 6 3 14 -5 16 5
!falling+pipe 0 5 6 -5 7 6 14 -6
!falling+railing 6 20 14 -2 16 -3
!falling+room 1 4 6 -6 9 -3 14 13 16 -3
!falling+routine 10 2 14 2
!falling+safety 14 3
!falling+smoke 1 6 6 -2 16 -3
!falling+soon 6 6 10 4 14 -2 18 -2
!falling+spark 2 -7 6 8
!falling+squeak 6 3 14 -2
!falling+street 0 3 6 3 14 3 16 -4
!falling+stuck 9 7 18 -5
!falling+supposed 6 -3 14 8 18 -2
!falling+surface 6 -5 14 5
!falling+tobacco 6 -7 14 10 16 -4
!falling+tree 6 8 10 3 16 4 18 -7
!falling+vehicle 6 7 18 -2
!falling+wall 2 3 7 5 10 -2 16 -2
!falling+water 6 -5 7 8 9 3 18 -5
!falling+way 0 -2 4 -2 6 6 9 2 10 4 14 -2 16 5 18 -5
!falling+we 0 -2 4 -3 6 -3 8 3 9 5 10 3 16 -2 18 3
!falling+weapon 6 -5 14 6
!falling+wire 2 9 10 -6
!falling+work 9 5
!falling:0 1 -2 2 -2 3 -2 4 6 5 -2 6 17 7 -3 8 -2 10 2 11 -2 12 -2 13 -2 14 -3 15 -2 16 -5 17 -2 18 6
!falling:1 2 -2 4 -2 6 13 8 -2 10 -5 13 -2 14 7 16 7 17 -2 18 -6
!falling:2 3 -2 4 -2 6 12 8 3 15 -2 16 -4 17 -2
!falling:3 0 -4 6 12 14 -9 16 7
!falling:4 6 19 7 -2 16 -4
!falling:5 0 -2 1 -2 2 -2 6 23 7 -2 9 -2 10 -2 13 11 14 -3 16 -5 17 -3 18 -4
!falling:6 6 11 10 6 14 -3 18 -3
!fire 0 -2 1 36 2 -2 3 -3 4 -3 5 -4 6 -4 7 -5 8 -3 9 -4 10 -3 11 -2 12 -4 14 -2 17 -4 18 10
!fire+above 1 2 14 -2 15 5 16 12 18 -8
!fire+alarm 0 3 1 8 15 3
!fire+appliance 1 6 13 6 18 -4
!fire+basin 9 4 18 -2
!fire+battery 1 -2 15 11 18 -2
!fire+blocked 1 -6 15 2 18 6
!fire+broken 1 -7 2 4 14 5 15 2 18 -4
!fire+burn 1 13 10 3 13 7 14 -2 16 -6 18 -3
!fire+burnt 0 -2 1 10 2 4 10 -3 16 -3
!fire+cabin 1 6 12 -2
!fire+ceiling 1 12 2 -6 6 -2 16 -3
!fire+cellar 1 20 2 -3 10 2 16 -2 18 -8
!fire+close 1 3
!fire+cold 1 4 18 -2
!fire+collapse 1 2 4 6 18 -4
!fire+denied 1 -2 13 2
!fire+dirt 1 11 16 -2 18 -5
!fire+door 1 12 14 -3 15 -2
!fire+drip 11 3 18 -2
!fire+entrance 1 4 8 2 14 -2 18 -5
!fire+fall 1 5 14 4 18 -7
!fire+fire 1 13 2 -2 5 -2 6 -2 7 -3 9 -2 12 -2 13 -2 14 2 16 -2 17 -2 18 8
!fire+fitting 1 6 16 -2
!fire+flood 1 -6 7 -3 9 -2 11 2 14 3 18 10
!fire+floor 1 7 6 -2 16 -3
!fire+flow 1 11 2 -6 9 3 13 -4 18 -2
!fire+gas 1 -7 13 9 18 -2
!fire+heater 0 2 1 -2 11 8 18 -7
!fire+hedge 1 8 16 -2
!fire+help 1 -4 10 -4 13 5 14 2 18 4
!fire+hold 1 -4 14 6
!fire+hot 1 3 2 -3
!fire+ill 0 2
!fire+injured 14 6 18 -4
!fire+key 1 -10 15 11 18 4
!fire+lamp 1 -3 2 -4 10 7 11 2 18 2
!fire+leave 1 3 16 -2
!fire+lift 1 10 12 -4
!fire+lit 1 -5 10 6
!fire+little 1 -8 10 4 11 2 14 2 18 5
!fire+lock 1 -4 10 -6 14 6 18 5
!fire+loose 1 3 14 7 16 -3 18 -3
!fire+lying 14 5 18 -3
!fire+monoxide 0 6 1 -5
!fire+much 1 17 15 -3 16 -3 18 -2
!fire+news 1 4 14 3 17 -2 18 -5
!fire+nobody 1 -16 15 5 16 4 18 11
!fire+noise 1 2 2 -2 14 -2 18 5
!fire+not-close 8 3
!fire+not-leave 1 7 18 -5
!fire+not-open 1 9 16 -2 18 -2
!fire+not-stop 0 2
!fire+not-work 1 3
!fire+open 10 -2 14 -2 15 10 16 4 18 -6
!fire+paper 1 -9 7 -2 10 6 11 2 14 2 18 4
!fire+past 1 -6 14 14 15 2 16 -2
!fire+person 1 5 10 -2 13 2 14 2 15 -4 16 10 18 -5
!fire+railing 10 -6 18 6
!fire+ringing 0 3 1 8 15 3
!fire+room 1 12 6 -2 10 -5 14 -2 15 -3 16 6
!fire+routine 1 -14 9 2 10 -2 11 2 14 -2 16 3 17 4 18 10
!fire+safety 1 4
!fire+smell 0 -3 1 18 2 3 10 -3 16 -6 18 -3
!fire+smoke 1 12 6 -2 10 -2 12 -2 13 -4 14 -2 15 -3 16 8 18 6
!fire+socket 1 -10 2 15 10 -3
!fire+soon 1 2
!fire+spark 1 3 2 -3
!fire+street 1 7 14 5 15 -2 18 -5
!fire+supposed 18 3
!fire+surface 1 5 16 -2
!fire+tobacco 1 -15 16 22 18 -2
!fire+tree 1 4
!fire+vehicle 1 4 14 -4 15 -2 16 -2 18 7
!fire+wall 1 -4 14 13 18 -4
!fire+water 1 -2 10 6
!fire+way 1 5 2 -2 6 -2 10 3 14 7 16 3 18 -5
!fire+we 10 -6 13 2 14 4 16 4 17 -4
!fire+wire 2 3 10 -3
!fire+work 1 2
!fire:0 0 -2 1 22 2 -3 3 -2 5 -3 6 -3 7 -4 8 -2 9 -3 10 -2 12 -3 13 -3 14 3 16 -4 17 -3 18 12
!fire:1 0 -3 1 27 3 -2 4 -2 5 -3 6 -3 7 -2 8 -2 9 -3 11 -2 12 -3 14 -5 15 -4 16 6 17 -2 18 4
!fire:2 0 -3 1 17 2 7 10 -6 16 -5 18 -2
!fire:3 1 17 2 -2 10 -7 11 -2 13 5 15 -3 16 -3 18 2
!fire:4 0 4 1 12 5 -2 14 -2 15 4 16 -2 17 -2 18 -2
!gas 0 33 1 -6 2 -3 3 -4 4 -2 5 -2 6 -4 7 -9 8 -3 12 -2 13 -3 16 -2 18 6
!gas+above 0 4 11 -4 14 6 18 -4
!gas+alarm 0 5 1 -5 3 -2 17 6
!gas+appliance 0 3 1 -2 11 4
!gas+assault 3 -2 17 7
!gas+basin 0 3 7 -3 9 2
!gas+broken 0 12 8 -3 13 -2
!gas+burnt 0 2
!gas+burst 0 -3 7 -6 14 6 18 4
!gas+calling 3 -2 14 -2 17 13 18 -4
!gas+ceiling 0 -5 16 5
!gas+cellar 0 5 7 -7 10 5 14 4 15 5 17 -3 18 -6
!gas+close 0 2 13 -2
!gas+cold 0 -2 2 -2 7 -2 9 2 11 8 13 -3
!gas+crack 14 6 18 -4
!gas+dirt 16 -2 18 5
!gas+door 0 -3 8 -3 11 2 14 3
!gas+fall 0 -2 11 2
!gas+fire 0 3 1 -5 13 5
!gas+fitting 0 4 14 -3
!gas+flood 9 9 14 -4 18 -5
!gas+floor 14 6 18 -4
!gas+flow 0 5 7 -3 9 3 11 -3 17 -2
!gas+gas 0 8 1 -2 2 -2 3 -2 6 -2 7 -4 8 -2 10 2 16 -2 18 6
!gas+gush 0 12 7 -9 9 2 10 4 18 -8
!gas+heater 0 3 9 4 11 -9 14 -2 15 3 18 9
!gas+help 0 -8 1 -2 2 -2 9 2 11 14 18 -3
!gas+hiss 0 2
!gas+hot 2 -2 7 -2 9 2 11 7 13 -4
!gas+ill 0 12 11 -6 16 3
!gas+intruder 0 -4 14 6 15 5 18 -6
!gas+leak 0 13 3 -2 13 -6
!gas+leave 0 -3 14 -2 18 6
!gas+little 14 6 18 -4
!gas+loose 14 4 18 -3
!gas+lying 0 6 7 -6
!gas+masonry 0 -3 6 -3 14 -2 16 6 17 6 18 -4
!gas+meter 0 -5 7 -5 9 3 10 7 14 5 18 -4
!gas+monoxide 0 16 1 -4 14 -2 18 -2
!gas+much 0 4 7 -2 11 2 13 -3 15 4 18 -4
!gas+news 3 -3 17 6
!gas+noWater 0 -3 9 10 11 -3 18 -3
!gas+noise 0 11 11 -3 17 -7
!gas+not-close 8 -3 14 3
!gas+not-stop 0 11 13 -2 18 -3
!gas+not-work 0 -5 11 5
!gas+open 0 7 7 -3 9 2 14 -3
!gas+paper 0 -8 10 13 16 -3
!gas+past 0 -4 7 -6 10 4 14 11 17 5 18 -8
!gas+person 0 3 1 -3 11 10 14 -3 18 -5
!gas+piece 0 -3 6 -3 16 7
!gas+pipe 0 7 2 -2 7 -5 9 -2 11 4 13 -4 14 7
!gas+power 0 -2 2 -2 10 6 11 7 13 -3 18 -4
!gas+ringing 0 8 1 -5
!gas+room 0 -7 8 -2 9 6 11 -3 13 -4 14 2 15 2 16 -3 17 2 18 13
!gas+routine 0 4 3 -2 9 3 10 3 13 -4 18 -2
!gas+smell 0 14 7 -3 11 -2 16 -3 18 -2
!gas+socket 10 2
!gas+soon 7 -3 9 3
!gas+street 0 4 3 -2 10 -2 14 6 15 4 16 -2 17 4 18 -8
!gas+stuck 0 3 11 5 16 -3
!gas+sulphur 0 8 16 -3
!gas+supposed 0 7 1 -2 11 -3 17 -2
!gas+surface 14 -2 17 7 18 -4
!gas+tobacco 16 2
!gas+tree 0 -3 11 6
!gas+vehicle 0 -3 14 6 15 5 18 -6
!gas+wall 0 2
!gas+water 0 8 7 -12 10 4 11 3 13 -2 14 6 18 -4
!gas+way 0 6 6 -3 7 -5 14 -2 18 4
!gas+we 0 9 1 -2 6 -2 7 -5 16 2
!gas+weapon 0 4 3 -2
!gas+wet 7 -3 9 3
!gas+work 0 -7 13 9 17 5
!gas:0 0 29 7 -5 11 -3 13 2 16 -8 18 -3
!gas:1 0 16 3 -4 6 -4 7 -7 8 -2 9 5 10 5 11 -5 13 -8 15 2 18 10
!gas:2 0 4 1 -7 2 -3 3 -2 9 2 10 -3 11 16 17 4 18 -5
!gas:3 0 11 7 -9 14 5 18 3
!gas:4 0 19 1 -2 11 -8 14 -2 16 5 17 -2 18 -2
!gas:5 0 25 1 -7 11 -2 14 -3 18 -3
!medical 2 -3 4 39 6 -4 7 -3 8 -2 9 -6 10 -3 11 -3 12 -4 13 -3 15 -2 16 -2 17 -5 18 3
!medical+above 6 -2 14 10 18 -6
!medical+acute 0 -2 1 -2 3 -2 4 17 5 -2 6 -2 10 -2 12 -2 18 5
!medical+alarm 15 5 18 -2
!medical+basin 4 2 9 6 18 -4
!medical+battery 15 5 18 -2
!medical+beating 3 7 17 -3 18 -2
!medical+blocked 4 -5 14 -2 18 11
!medical+broken 4 -5 6 -2 14 9 16 3 18 -3
!medical+cabin 4 -3 16 7
!medical+calling 3 3 4 3 5 5 9 -4 17 -3
!medical+cold 9 3
!medical+collapse 1 -2 4 11 14 -2 18 -2
!medical+dirt 18 8
!medical+door 14 6 18 -5
!medical+entrance 14 6 18 -5
!medical+fall 4 15 14 4 18 -7
!medical+fire 4 4 14 6 18 -8
!medical+fitting 4 -3 14 3
!medical+floor 4 2 16 -2
!medical+flow 4 6 18 -2
!medical+gas 9 -4 18 5
!medical+heater 0 13 4 -11 11 -2
!medical+hedge 4 -4 16 7 18 -2
!medical+help 3 3 4 2 5 5 9 -4 16 3 17 -3
!medical+injured 1 -2 14 5 18 10
!medical+inside 4 -3 5 3
!medical+key 4 -6 15 7
!medical+lifeless 0 9 3 -4 4 11 11 -2 16 -5 18 -2
!medical+lift 3 -4 4 -4 5 7 12 -2 16 6
!medical+lying 4 14 14 -2 16 -6
!medical+masonry 6 -2 14 6 16 3 18 -3
!medical+meter 9 -4 18 4
!medical+move 4 -2 16 7
!medical+much 1 -2 4 13 6 -2 14 5 18 -5
!medical+news 4 8 18 -5
!medical+nobody 4 3 18 -2
!medical+not-breathe 0 -2 1 9 3 -2 4 11 14 -3 16 3 18 -3
!medical+not-move 4 5 14 3 16 -2 18 -3
!medical+not-rise 4 9
!medical+not-work 4 7 5 2 9 5 16 -5 18 -4
!medical+open 4 3 9 -4 14 5
!medical+paper 4 -13 6 -2 9 -3 15 3 18 18
!medical+past 4 -13 9 2 14 9 15 2 18 3
!medical+person 0 2 4 17 6 -2 9 -3 11 -2 12 -2 14 2 17 -3 18 -3
!medical+room 3 -3 4 12 5 -3 9 5 18 -5
!medical+routine 4 -12 14 5 15 2 18 6
!medical+sewage 9 3
!medical+smell 4 -4 16 7
!medical+street 4 -7 14 3 15 4 16 -3 18 11
!medical+supposed 4 -12 14 9 18 6
!medical+threat 3 -4 4 6
!medical+tobacco 4 -3 16 7
!medical+vehicle 4 -11 5 -2 15 -2 16 2 18 18
!medical+wall 4 7 9 -4 14 5 18 -4
!medical+water 4 6 18 -2
!medical+way 1 12 4 -8 14 -4 16 2 18 4
!medical+we 0 7 6 -2 9 -4 11 -2 14 11 15 -2 16 -2 18 2
!medical+work 4 2
!medical:0 0 6 1 9 2 -2 3 -6 4 23 5 -2 6 -2 7 -2 10 -2 11 -3 12 -2 13 -2 14 -4 17 -2 18 -5
!medical:1 0 -2 1 -2 2 -2 3 -3 4 24 5 -3 6 -3 7 -2 8 -2 10 -2 11 -2 12 -2 13 -2 17 -2 18 6
!medical:2 0 -2 1 -3 2 -2 3 -2 4 13 6 -2 7 -2 9 -2 10 -2 14 5 16 -4 17 -2 18 10
!medical:3 4 16 14 -3 16 -4
!medical:4 1 -3 3 -2 4 20 14 -3 18 -3
!medical:5 3 5 4 5 5 7 9 -6 17 -4
!trapped 0 -2 2 -2 3 -3 4 -3 5 31 6 -2 7 -2 9 -3 10 -2 11 -2 12 -3 14 -2 15 -4 16 -2 17 -2 18 4
!trapped+above 5 5 15 4 18 -7
!trapped+appliance 13 6 18 -6
!trapped+basin 5 2 18 5
!trapped+beating 3 -2 18 5
!trapped+broken 5 -2 14 9 15 -5
!trapped+burn 1 7 18 -5
!trapped+cabin 5 9 12 -6 14 4
!trapped+calling 4 -3 5 6 12 -3
!trapped+cellar 5 -2 12 4 14 -2 18 4
!trapped+crack 13 6 18 -6
!trapped+denied 5 -3 18 7
!trapped+dirt 5 5 12 4 18 -6
!trapped+door 5 7 12 2 14 -3 18 -2
!trapped+fall 5 10 14 -3
!trapped+fitting 5 10 14 -3
!trapped+gas 5 2
!trapped+help 4 -3 5 10 12 -8
!trapped+inside 4 -2 5 -6 12 3 14 5
!trapped+key 5 6 18 -4
!trapped+lamp 5 -7 10 -2 12 8 18 4
!trapped+leave 5 -6 10 6 12 6 18 -4
!trapped+lift 4 -2 5 12 12 -2 14 2 18 -2
!trapped+lock 5 6 8 4 9 -2 18 -2
!trapped+masonry 8 7
!trapped+much 13 6 18 -6
!trapped+news 5 6 12 -5
!trapped+noWater 9 6 18 -3
!trapped+nobody 5 -7 8 -4 12 14
!trapped+not-close 5 2 8 6 14 -2
!trapped+not-leave 2 -2 3 -2 5 6 11 -2 12 2 14 -4 18 11
!trapped+not-move 5 7 12 -6
!trapped+not-open 5 7
!trapped+not-work 4 -2 5 -4 18 14
!trapped+open 5 -5 12 3 16 13 18 -8
!trapped+paper 5 -9 9 -3 13 3 18 14
!trapped+past 5 -12 8 6 9 -3 12 11 18 5
!trapped+person 3 -2 4 -2 5 13 18 3
!trapped+pipe 5 2
!trapped+room 5 11 14 -2 18 -2
!trapped+routine 3 -2 15 4
!trapped+socket 10 7 18 -4
!trapped+soon 5 -3 18 7
!trapped+stop 5 -10 12 4 18 6
!trapped+stuck 5 8 9 -2 14 -2 18 3
!trapped+supposed 5 -4 10 6 18 3
!trapped+surface 8 7
!trapped+trapped 5 15 9 -3 12 -2 13 2 15 -4
!trapped+vehicle 1 -2 3 -3 5 -7 9 2 10 2 16 3 18 11
!trapped+water 9 2
!trapped+way 5 -11 10 2 14 7 16 5 18 4
!trapped+we 1 3 5 -2 8 -4 9 -3 12 3 13 2 14 3 15 -3 16 5
!trapped+work 5 -5 13 6
!trapped:0 5 21 9 -4 12 -2 13 3 15 -5 16 -2 18 -2
!trapped:1 0 -2 2 -2 3 -3 4 -2 5 9 6 -2 7 -2 11 -2 12 2 13 -2 14 -5 15 -2 17 -2 18 13
!trapped:2 5 15 12 2 18 -5
!trapped:3 5 4 8 -3 14 -3 18 7
!trapped:4 4 -3 5 14 12 -8 14 8 18 -5
!trapped:5 4 -3 5 4 12 8 18 -5
!trapped:6 5 7 14 -3
!violence 0 -2 1 -4 3 31 4 -3 5 -4 6 -5 7 -5 8 -2 9 -2 12 -4 13 -2 14 -5 15 -3 16 -4 17 3 18 11
!violence+above 4 3 16 4 17 5 18 -9
!violence+acute 4 4 18 -2
!violence+ajar 2 3 3 -2
!violence+alarm 3 -2 17 7
!violence+appliance 3 -4 13 5
!violence+assault 0 -2 3 21 9 -2 12 -2 14 -2 15 -3 16 -2
!violence+beating 0 -2 1 -2 3 3 5 -2 7 -3 10 2 14 -3 17 5 18 9
!violence+blocked 3 -2 9 -2 18 7
!violence+broken 3 4
!violence+calling 3 16 4 -4 17 -5
!violence+cellar 18 8
!violence+dirt 3 5 9 -2
!violence+door 3 7 17 6 18 -7
!violence+entrance 3 13 8 2 17 -3 18 -7
!violence+fall 3 2 4 6 6 2 14 -2 18 -4
!violence+fitting 3 -3 4 7 14 -2
!violence+flood 7 -3 18 5
!violence+floor 3 -4 17 7
!violence+flow 3 8 18 -4
!violence+gas 0 2 3 -3 17 6
!violence+heater 3 -3 11 4
!violence+help 3 23 4 -5 17 -6 18 -7
!violence+hot 3 -3 11 4
!violence+intruder 3 4
!violence+key 2 5 3 -2 15 5 18 -7
!violence+leak 0 3 3 -5 9 6
!violence+lifeless 3 -4 4 6
!violence+lift 3 2 4 5 12 -2
!violence+little 6 -5 14 6
!violence+loose 6 -4 14 6
!violence+masonry 6 2 14 -3 17 -2 18 5
!violence+much 3 5 9 -2 16 4 17 -3 18 -5
!violence+news 0 2 2 5 3 -12 4 2 10 2 15 -4 17 3 18 7
!violence+noise 3 -6 6 -5 14 3 17 -4 18 11
!violence+not-close 8 2
!violence+not-leave 3 -2 18 5
!violence+not-work 3 -5 7 -3 10 10 15 3 18 -2
!violence+open 9 -2 17 -3 18 6
!violence+paper 3 -5 15 9
!violence+person 1 -2 2 -2 3 13 5 -2 6 -3 7 -3 10 2 12 -2 16 -2 17 2 18 4
!violence+pest 3 -2 16 6 18 -3
!violence+piece 3 -3 11 4
!violence+pipe 0 3 3 -5 9 6
!violence+power 2 -2 3 -3 10 7
!violence+railing 6 -5 14 4 17 -3 18 5
!violence+ringing 3 5 17 -2
!violence+room 6 -4 7 -2 10 5 14 2 17 -8 18 14
!violence+routine 0 3 3 -9 7 -3 9 -2 14 -2 17 6 18 10
!violence+safety 3 -3 17 6
!violence+shock 2 3
!violence+spark 2 5 15 2 18 -5
!violence+squeak 3 -3 13 5
!violence+stop 18 2
!violence+street 0 -2 3 8 10 -2 13 3 17 2 18 -2
!violence+stuck 3 -5 8 2 9 7 13 2 17 -2
!violence+supposed 3 -3 13 5
!violence+threat 3 12 4 3 15 2 17 -4
!violence+vehicle 3 12 17 -3 18 -3
!violence+wall 3 -7 16 -2 17 17 18 -2
!violence+water 15 6 18 -6
!violence+way 3 16 14 -2 18 -3
!violence+we 0 2 3 2 12 -2 17 -5 18 10
!violence+weapon 3 12 6 -4 10 -2 16 -2 17 -4 18 5
!violence+wire 2 3 3 -2
!violence+work 3 -2 17 7
!violence:0 0 -3 1 -2 3 31 5 -2 6 -2 7 -2 9 -3 11 -2 12 -2 13 -2 14 -3 15 -6 16 -3
!violence:1 1 -2 3 19 6 -5 7 -2 8 -2 9 -2 10 -3 11 2 16 -2 17 -6 18 7
!violence:2 0 -3 1 -2 2 -2 3 8 5 -3 7 -4 10 2 11 -2 12 -2 14 -4 16 -2 17 5 18 10
!water 0 -3 1 -4 3 -3 5 -3 6 -4 7 20 8 -3 9 14 10 -4 11 -5 12 -2 13 -4 15 -3 16 -2 18 7
!water+above 9 -3 14 -2 18 11
!water+appliance 2 -2 7 4 9 4 11 4 13 -3
!water+assault 3 2 9 -2
!water+basin 4 -2 7 17 16 -3 18 -2
!water+beating 7 5 9 -7 14 3 18 3
!water+blocked 7 -5 9 15 12 3 16 -4 18 -3
!water+broken 7 10 9 -3 14 -2
!water+burst 0 -3 7 14 9 -6 11 -4 14 8 16 -3
!water+cabin 9 2
!water+calling 4 7 9 -4
!water+ceiling 1 3 2 6 6 -2 7 5 9 -12 10 -2 14 8
!water+cellar 7 13 9 -6 16 5 18 -3
!water+close 7 -3 9 10 16 -2 18 -2
!water+cold 2 -2 7 -13 9 7 11 3 13 2 16 5
!water+dirt 7 -13 9 14 16 7 18 -3
!water+door 9 -3 14 13 18 -7
!water+drip 7 3 9 5 18 -2
!water+entrance 9 6 16 -5
!water+fall 14 -2 16 3 18 4
!water+fire 1 -6 7 -4 11 2 14 3 18 10
!water+fitting 7 -2 9 8
!water+flood 0 -2 1 -4 3 -2 4 -2 5 -2 6 -2 7 13 8 -2 9 6 10 -2 17 -2 18 4
!water+floor 7 6 9 -4 14 -2 16 11 18 -2
!water+flow 2 -2 7 20 9 -16 14 -2 16 -4 17 10
!water+gas 0 7 2 -2 7 -4 9 4 10 3 11 4 13 -3 14 -7
!water+gush 0 3 7 13 9 -4 14 -3 16 -2 18 4
!water+heater 7 18 9 -2 11 -6 16 -4 18 -2
!water+hedge 7 -8 9 16 16 -4 18 -2
!water+help 2 -2 4 4 7 3 13 -2 14 -3 18 7
!water+hold 7 2
!water+hot 2 -2 7 -5 11 5 13 -3 18 5
!water+hotWater 7 4 9 -2
!water+inside 7 5
!water+lamp 1 5 2 10 7 -9 10 -2
!water+leak 2 7 11 2 14 -2
!water+leave 0 -3 18 3
!water+lift 12 6 18 -4
!water+little 7 -11 9 12 11 6 14 -2 18 -2
!water+loose 6 -2 7 7 9 3 14 2 18 -7
!water+lying 0 5 7 -4 9 -3 14 3 17 4 18 -2
!water+meter 7 -6 9 8 14 4 18 -4
!water+move 7 8 9 -3 16 -3
!water+much 2 2 4 -3 7 8 9 11 11 -4 14 -3 16 -2 18 -2
!water+news 7 6
!water+noWater 7 -3 9 8
!water+nobody 7 4
!water+noise 7 2 9 -2 17 4 18 -2
!water+not-close 7 9 9 -7
!water+not-move 7 4 14 -2
!water+not-open 7 3
!water+not-stop 7 16 9 -10
!water+not-work 7 -7 9 9 11 -5 18 4
!water+open 14 -2 16 6 17 3
!water+paper 0 -2 1 -2 4 -2 7 -4 9 8 10 2 12 2 16 -2 18 4
!water+past 7 -10 10 2 14 17 16 -3 18 2
!water+person 2 -2 4 3 11 3 13 -2 14 3 16 -3 17 9 18 -5
!water+pest 7 -4 16 6
!water+pipe 0 -2 2 -2 7 10 9 -5 13 -2 14 9
!water+power 2 -2 10 5 11 6 13 -3 18 -4
!water+rain 2 9 7 -7 9 8 16 -4
!water+room 2 -2 7 21 9 -7 11 -2 14 -2 18 3
!water+routine 7 -6 9 3 10 4 11 -3 16 9 18 -3
!water+safety 7 -2 9 2
!water+sewage 7 9 14 -3
!water+smell 0 5 16 -4
!water+smoke 1 6 2 -6
!water+socket 2 8 7 -2 18 -2
!water+soon 7 -3 9 2 11 6 16 -2
!water+squeak 7 -5 9 12 14 -3
!water+stop 7 -5 9 8
!water+street 7 -6 9 30 14 -7 16 -7 18 -4
!water+stuck 7 -2 9 9 18 -6
!water+supposed 7 -7 9 13 11 5 16 -4 18 -2
!water+surface 7 -3 14 10 18 -2
!water+tree 7 -3 9 -4 11 2 16 2 18 9
!water+vehicle 7 5 9 7 14 -2 16 -4 18 -3
!water+wall 4 5 7 -6 9 -5 14 8 16 4
!water+water 6 -2 7 6 9 2 13 -2 18 7
!water+way 0 2 2 -2 6 -2 7 8 9 13 14 -2 16 -9 17 7 18 -6
!water+we 4 4 7 7 9 5 14 2 18 -10
!water+weapon 14 5
!water+wet 7 8 9 8 11 -2 14 -2 16 -3
!water+work 7 -3 9 7 18 -2
!water:0 0 -3 1 -6 3 -2 4 -3 5 -2 6 -2 7 19 8 -3 9 8 10 -3 11 -2 12 -2 13 -2 15 -2 17 -3 18 6
!water:1 0 4 1 -2 2 -2 4 -2 6 -2 7 18 9 -3 11 -2 14 -3 16 -2 17 -2 18 4
!water:2 0 -3 4 -2 7 14 9 -4 11 -5 12 2 14 11 16 -4 18 2
!water:3 7 13 9 -8
!water:4 0 2 4 -2 7 10 9 -16 10 2 14 -2 16 2 18 11
!water:5 1 -2 2 -3 4 4 6 -2 7 7 9 7 10 -2 13 -2 14 -4 16 -4 18 6
!water:6 0 -2 2 2 3 -2 4 4 6 -3 7 12 10 -2 11 -3 16 3 17 5 18 -6
=above 0 -3 2 -2 3 -3 4 2 6 21 7 -2 8 -2 9 -8 10 -2 11 -5 12 -4 14 12 15 -5 16 7 17 -5 18 -2
=acute 0 -2 1 -2 2 -2 3 -3 4 21 5 -3 6 -3 7 -2 8 -2 10 -2 11 -2 12 -2 13 -2 17 -2 18 5
=ajar 0 -2 1 -2 3 -3 5 -2 6 -2 7 -2 8 38 9 -3 10 -4 12 -2 13 -2 14 -3 15 -6 16 -4 17 -2 18 2
=alarm 0 2 1 5 2 -3 3 -3 4 -2 5 7 6 -2 7 -2 8 -2 9 -4 10 -5 11 -3 12 -5 13 -2 14 -6 15 36 16 -6 17 15 18 -22
=appliance 0 10 1 -2 2 28 3 -4 4 -3 5 -5 6 -4 7 -3 8 -4 9 -10 10 -4 11 -7 12 -5 13 87 14 -15 15 -8 16 -6 17 -8 18 -37
=assault 0 -2 1 -2 3 27 5 -2 7 -2 9 -2 12 -2 14 -3 15 -5 16 -3
=bare 2 8 6 -2 10 -8 14 7
=basin 0 -3 1 -3 3 -2 5 -4 6 -3 7 12 8 -3 9 61 10 -6 11 -5 12 -4 13 -3 14 -6 15 -4 16 -4 17 -4 18 -20
=battery 4 -2 9 -2 14 -3 15 30 16 -2 17 -2 18 -10
=beating 0 -3 1 -3 2 -5 3 13 4 -4 5 -3 7 13 8 -2 9 -6 10 -2 11 -3 13 2 14 -2 15 -3 16 -4 17 16 18 -3
=blocked 0 -2 1 -4 2 -2 3 -2 4 -4 5 -3 6 -4 9 27 10 5 11 7 12 5 13 -2 14 -7 15 4 16 -8 17 -3 18 -8
=breathe 0 8 1 15 4 16 7 -2 9 6 10 -2 11 -2 14 -3 15 -2 16 -13 17 -2 18 -14
=broken 1 2 2 -4 3 -4 4 -2 5 -3 6 -2 8 8 9 10 10 6 11 -3 12 2 13 -3 14 21 15 -2 17 -6 18 -18
=burn 1 19 5 -2 10 3 13 8 14 -3 15 -2 16 -8 18 -3
=burnt 1 9 2 4 10 11 11 -2 14 -4 16 -4 18 -4
=burst 0 -3 1 -2 2 -2 4 -2 6 12 7 14 8 -2 9 3 10 -3 11 -7 13 -2 14 9 15 -2 16 -6 17 -3 18 -2
=cabin 0 -3 3 -2 4 -3 5 7 6 -2 7 -2 8 -2 9 -2 10 -3 12 6 14 -2 16 9 17 -3 18 3
=calling 0 -3 1 -2 2 -2 3 9 4 2 5 9 6 -2 7 -2 8 -2 9 9 10 -4 11 -3 12 -6 13 -2 14 -7 15 -4 16 -4 17 38 18 -24
=ceiling 0 -4 1 2 2 3 3 -2 4 -2 5 -2 6 29 7 14 8 -3 9 -13 10 -6 11 -3 12 -2 13 -3 14 18 15 -4 16 4 17 -3 18 -24
=cellar 1 2 2 -6 3 -4 6 -2 7 25 8 -4 9 -6 10 9 11 -6 12 2 13 -4 15 -3 16 10 17 -5 18 -10
=close 0 -2 1 -3 2 -4 3 -2 4 -3 5 7 6 -5 8 3 9 2 10 6 11 -4 13 -4 14 2 15 10 16 -4 17 5
=cold 0 -3 2 -3 4 -2 5 5 6 -2 7 -13 8 -3 10 -5 11 51 12 -2 13 11 14 -5 15 -4 17 -3 18 -19
=collapse 0 -2 2 -2 3 -2 4 9 5 -4 7 -2 8 -2 9 -3 10 -3 11 -2 13 10 14 8 15 -4 16 -4 17 -2 18 5
=crack 0 -2 2 -2 7 -2 9 -3 10 -3 11 -2 13 7 14 44 15 -2 16 -5 17 -2 18 -20
=denied 0 -2 1 -3 2 -2 4 -2 5 -5 6 -3 7 -3 8 -6 9 3 11 4 13 3 14 -3 15 2 16 -3 18 19
=dirt 0 -3 1 14 2 -3 4 -3 6 -6 7 -9 8 -4 10 -7 11 -3 14 -11 15 -5 16 72 17 -3 18 -25
=door 0 -4 1 9 2 -6 3 3 4 -4 5 17 6 -2 7 -5 8 6 9 -9 10 -3 11 -5 14 16 16 -3 17 5 18 -16
=drip 0 -2 2 2 6 -2 9 29 10 -4 11 7 14 -4 15 -2 16 -3 17 -2 18 -10
=entrance 0 -3 1 -3 2 -5 3 4 4 -3 5 -5 6 8 7 -4 8 21 9 -6 11 -5 12 -4 13 -4 14 13 15 2 16 4 17 2 18 -9
=fall 0 3 1 -3 2 -2 3 -2 4 10 6 10 8 -3 9 -5 12 -3 14 15 15 -6 16 -3 17 -5 18 -4
=fire 0 -2 1 18 2 -3 3 -2 5 -2 6 -3 7 -4 9 -2 12 -3 13 -2 14 3 16 -3 17 -2 18 10
=fitting 0 -2 1 9 2 -7 3 -3 4 3 5 7 7 -4 8 7 9 -4 10 -9 11 -3 12 -5 14 37 15 5 16 -2 17 -3 18 -28
=flood 0 -2 1 -5 3 -2 4 -3 5 -2 6 -2 7 17 8 -2 9 7 10 -3 12 -2 13 -2 15 -2 17 -3 18 5
=floor 0 -3 2 -2 3 -3 4 2 6 -2 7 5 8 -3 9 -5 10 -5 11 -3 12 5 13 -3 14 5 15 5 16 6 17 6 18 -6
=flow 2 2 3 2 4 -2 5 -2 6 -4 7 11 8 -2 9 21 10 -5 12 -3 13 2 14 -2 15 -4 16 -7 17 5 18 -11
=gas 0 14 1 -4 2 -5 3 -3 4 -2 5 -2 6 -4 7 -4 8 -3 9 -5 10 -2 11 3 12 -2 13 9 14 -3 15 -3 18 16
=gush 0 4 2 -2 4 -2 6 -2 7 16 9 -3 14 -3 16 -2 18 4
=heater 0 13 1 -3 2 -4 3 -3 4 -6 5 -3 6 -3 7 5 8 -2 9 -9 10 -7 11 85 12 -4 14 -10 15 -4 16 -9 17 -6 18 -30
=hedge 1 3 2 -2 4 -3 5 -2 6 -3 7 -4 9 2 10 -5 11 -2 12 -2 13 -2 15 -2 16 37 17 -2 18 -9
=help 0 -6 1 -4 2 -3 3 7 4 6 5 2 7 -2 11 9 12 -2 13 -3 14 4 15 -4 16 -5 17 -7 18 7
=hiss 0 45 2 -2 7 -2 9 -4 10 -2 11 6 13 -9 14 -5 15 -2 16 -3 17 -2 18 -12
=hold 1 -6 4 -2 6 29 9 -3 10 -3 11 -2 12 -2 14 -4 15 2 16 -5 17 -2 18 5
=hot 0 -2 1 19 2 -2 3 -3 5 -2 6 -2 7 -6 9 8 11 11 12 -2 13 5 14 -8 15 -3 16 -8 17 -2
=hotWater 0 -2 1 -2 2 -2 5 -2 6 -2 7 -2 8 -2 9 23 10 -5 11 55 12 -2 13 -2 14 -6 15 -4 16 -5 17 -3 18 -32
=ice 0 -2 1 -2 6 21 9 -2 13 9 14 -3 16 -4 17 -2 18 -3
=ill 0 20 9 -2 10 -2 11 -7 14 2 16 2 18 -4
=injured 0 -2 1 -2 2 -2 4 15 6 -5 7 -2 9 -2 10 -2 11 3 14 -2 17 -2 18 9
=inside 1 3 2 -2 4 -2 5 20 6 -5 8 4 9 10 10 -5 11 -3 12 7 14 -5 15 -3 16 -7 18 -8
=intruder 0 -4 1 -2 2 -2 3 10 4 -2 5 -2 6 -2 7 -3 8 7 9 -4 10 -6 11 -3 12 -3 13 -2 14 -2 15 30 16 12 17 -5 18 -17
=key 0 -2 1 -8 3 -3 4 -5 5 -2 6 -3 7 -3 8 -2 9 -5 10 2 12 -3 14 -11 15 86 16 -7 17 -5 18 -27
=lamp 0 -3 1 -2 2 8 3 -3 4 -2 5 -6 6 -5 7 -6 8 -5 9 -7 10 66 11 6 13 4 14 -5 15 -6 16 -5 17 -4 18 -25
=leak 0 5 1 -2 2 5 3 -4 4 -2 5 -2 6 -3 9 36 10 -4 11 3 12 -2 15 -3 16 -4 17 -3 18 -20
=leave 0 -3 5 36 6 -2 8 -4 9 -3 10 2 11 -2 13 -2 14 -6 15 -4 16 -5 17 -2 18 -2
=lifeless 0 11 1 -2 3 -6 4 16 11 -2 12 -2 16 -6 18 -3
=lift 0 -4 1 -2 2 -2 3 -2 4 -4 5 24 6 -4 7 -4 8 -6 9 -7 10 -6 11 -4 12 74 13 -3 14 -11 15 -5 16 -2 17 -7 18 -25
=lit 1 -6 9 -2 10 45 11 -2 14 -3 16 -2 18 -20
=little 0 -2 1 -5 2 -2 4 -3 5 -2 6 2 7 -11 8 -2 9 8 10 12 11 8 13 -2 14 10 15 11 16 -5 17 -3 18 -11
=lock 0 -2 1 -4 2 -2 3 -2 4 -2 7 -2 8 26 9 -5 10 -7 11 -3 12 -3 14 -5 15 25 16 -6 18 -5
=loose 0 -3 1 -3 2 -4 3 -2 4 -3 6 24 7 -2 8 -3 9 6 10 -3 11 -3 12 -2 13 -3 14 24 15 -5 16 2 17 -4 18 -17
=lying 1 -3 2 9 3 -2 4 13 5 -2 6 -3 7 -6 8 -3 9 -6 10 -6 11 -3 12 -3 13 -3 14 -4 15 -4 16 37 17 -3 18 -10
=masonry 0 -3 1 -3 2 -3 3 -2 4 -2 5 -3 6 30 7 -4 8 4 9 -5 10 -4 11 -3 13 -3 14 21 15 -4 16 5 17 -3 18 -17
=meter 0 11 1 -2 2 -2 4 -2 5 -2 6 -2 7 -6 8 -2 10 5 11 -3 12 -2 13 3 14 2 15 -3 17 -2 18 8
=monoxide 0 21 1 -6 11 -2 14 -2 18 -2
=move 0 2 2 3 4 -4 5 -3 6 -6 7 3 9 -2 10 -4 11 -2 15 -2 17 -2 18 19
=much 0 -2 1 7 3 -2 5 -3 7 4 8 -2 9 2 10 -2 11 -3 12 -2 13 -3 15 -4 17 3 18 8
=news 2 3 3 -10 4 2 6 2 9 -3 11 -2 12 -4 13 -2 16 -3 17 -4 18 21
=noWater 0 -3 1 -2 2 -2 4 -2 5 -3 6 -2 7 -6 9 76 10 -5 11 -6 12 -2 14 -7 15 -3 16 -5 17 -2 18 -26
=nobody 1 -11 2 -2 5 -3 6 -3 8 -5 9 5 10 -3 11 -4 12 15 15 4 16 4 17 -2 18 11
=noise 1 -3 2 -6 3 -4 4 -3 5 -3 6 -7 7 -3 8 -3 9 -8 10 -2 14 -9 15 -6 16 -7 17 85 18 -23
=not-breathe 0 -2 1 11 3 -2 4 14 7 -2 10 -2 14 -3 16 3 18 -4
=not-close 0 -2 1 -3 2 -2 3 -3 4 -2 5 -3 6 -2 8 16 9 -6 10 -3 11 -2 12 3 13 3 14 20 15 -4 16 -6 18 -5
=not-hold 8 23 9 -2 10 -2 12 8 14 -4 15 -4 16 -3 18 -6
=not-leave 2 -2 3 -2 4 -2 5 8 6 -2 7 -2 11 -2 12 2 13 -2 14 -4 17 -2 18 13
=not-move 4 4 5 11 6 -2 9 -2 10 -2 12 10 14 -2 15 -2 16 -4 18 -4
=not-open 2 -2 5 11 6 -2 8 -4 9 -4 10 -2 11 -2 12 -6 14 5 15 5 17 -2 18 6
=not-rise 1 -2 4 54 6 -2 7 -2 9 -8 10 -3 11 -2 14 -5 15 -2 16 -3 17 -2 18 -15
=not-stop 0 6 6 -5 7 30 9 -8 10 -2 13 -2 14 -3 16 -2 18 -6
=not-work 0 -6 2 -3 3 -4 4 13 6 -3 7 -5 9 -2 10 25 12 4 13 5 14 -6 15 7 16 -9 17 -4 18 -12
=open 1 2 3 -2 5 -4 7 -3 8 8 9 -3 10 -5 13 -3 15 -3 16 20 17 -4 18 -2
=paper 0 -5 1 -5 2 -5 3 -3 4 -7 5 -5 6 -7 7 -6 8 -4 10 4 13 3 14 5 18 33
=past 0 -4 1 -5 2 -3 3 -2 4 -8 5 -2 7 -8 8 3 9 4 10 2 11 -3 13 -3 14 9 15 -2 16 7 18 14
=person 2 -3 3 3 4 11 5 4 6 -4 7 -3 8 -4 9 -3 10 -6 11 -3 13 -4 14 -6 15 -4 16 2 17 10 18 11
=pest 1 -2 3 -2 6 -2 7 -5 9 -2 10 -3 13 -2 14 -4 15 -2 16 52 17 -2 18 -18
=piece 3 -3 6 18 7 -2 9 -4 10 -3 14 3 15 -2 16 8 18 -5
=pipe 0 15 1 -3 2 -5 3 -4 4 -3 5 -3 6 -5 7 14 8 -2 9 29 10 -2 11 3 12 -2 13 -5 14 2 15 -4 16 -5 17 -5 18 -14
=power 0 -3 1 -2 2 -6 3 -3 5 -2 6 -2 7 -2 8 -2 9 -6 10 68 12 -2 13 -2 14 -8 15 -4 17 -3 18 -20
=railing 0 -2 1 -2 3 -2 5 -2 6 13 7 -2 8 -2 9 -4 10 -6 11 -2 12 5 14 37 15 -3 16 -6 17 -3 18 -16
=rain 2 8 6 -3 7 12 9 12 10 -3 11 -2 13 3 14 -3 15 -2 16 -6 18 -8
=ringing 0 3 1 7 2 -2 3 2 4 6 5 7 6 -2 7 -2 9 -3 10 2 11 -2 12 -5 13 3 14 -4 16 -4 17 13 18 -19
=room 1 2 2 -5 4 -2 5 5 6 -3 7 7 8 5 9 -3 10 6 11 2 12 -3 15 -3 16 -3 17 -5
=routine 1 -8 2 -3 3 -5 4 -7 5 -4 6 -4 7 -6 8 -2 9 6 10 8 12 11 13 -4 14 -2 15 5 16 -4 18 19
=safety 0 -2 2 -2 3 -3 4 -2 5 -3 6 -3 7 -3 8 -2 10 -6 11 -4 12 -2 13 -3 14 5 15 40 16 5 18 -11
=sewage 0 -3 6 -2 7 18 9 22 10 -2 11 -2 14 -6 15 -2 16 -4 17 -2 18 -10
=shock 2 28 9 -4 10 -2 11 -2 13 -4 14 -3 18 -3
=smell 0 31 3 -2 4 -4 5 -4 6 -3 7 -5 8 -3 9 7 10 -7 12 -5 14 -9 15 -4 16 30 17 -4 18 -18
=smoke 0 -2 1 17 2 -2 4 -2 5 -2 6 -2 7 -2 9 -2 10 -3 12 -2 13 -5 14 -3 15 -4 16 11 17 -2 18 7
=socket 0 -3 1 -7 2 25 3 -2 4 -2 5 -3 6 -4 7 -5 8 -3 9 -4 10 61 11 -4 12 -3 13 -7 14 -10 15 -5 16 9 17 -4 18 -29
=soon 2 -2 4 -2 5 -3 6 21 7 -3 9 -2 10 2 11 3 14 -7 15 -2 16 -2 18 3
=spark 0 -2 1 4 2 18 3 -2 5 -2 6 3 10 -5 12 -2 13 2 14 -2 17 -3 18 -4
=squeak 0 -2 1 -3 2 -5 3 -3 4 -2 6 5 7 -5 8 -4 9 -2 10 17 11 -4 12 6 13 5 14 29 15 -10 16 -9 17 15 18 -28
=stop 5 -10 7 -7 9 8 12 4 14 2 16 2 18 6
=street 1 -4 3 2 4 -2 5 -4 6 -3 7 -7 8 2 9 5 10 9 11 -6 12 -4 14 36 15 -5 17 -3 18 -16
=stuck 1 -2 2 -5 3 -3 4 -2 5 10 8 -2 9 3 10 2 12 -2 13 3 14 11 15 -3 16 -5 17 -6 18 3
=sulphur 0 12 14 -3 16 11 17 -2 18 -6
=supposed 0 2 2 18 3 -3 4 -7 5 -4 6 -4 7 -7 9 3 11 3 13 -2 14 -4 15 2 16 -2 17 -2 18 9
=surface 0 -2 2 -5 3 -2 4 -2 5 -3 6 -6 7 -6 8 2 9 -7 10 -5 11 -3 12 -2 14 62 15 -5 16 12 17 -2 18 -25
=threat 1 -2 2 -2 3 27 4 2 5 -2 7 -2 8 -2 9 -3 10 -3 11 3 12 -2 13 -2 14 -3 16 -4 17 -6 18 3
=tobacco 0 12 1 -12 4 -4 5 -3 6 -3 9 -3 10 -2 12 -3 15 -2 16 39 17 4 18 -17
=touch 2 33 9 -2 10 -6 13 -8 14 -2 16 -2 18 -5
=trapped 5 19 9 -4 12 -2 13 3 15 -4
=tree 0 -4 1 -2 2 -2 3 -2 4 -3 5 -2 6 8 7 -4 8 -2 9 -7 10 -3 11 -2 13 -3 14 9 15 -4 16 21 17 -2 18 6
=vehicle 0 -4 1 -2 2 -3 4 -7 5 -6 6 -2 8 -6 9 -2 10 6 11 -2 12 -3 13 -3 15 24 16 5 18 4
=wall 0 -3 2 3 3 -5 4 3 5 -3 6 22 7 8 8 -2 9 -10 10 -8 11 -4 13 -3 14 22 15 -5 16 17 17 2 18 -34
=water 1 -4 2 -3 3 -2 5 -3 6 -4 7 12 8 -3 9 45 10 -4 11 -3 12 -3 14 -7 15 -4 16 -5 17 -3 18 -10
=way 0 -4 1 16 2 5 3 5 4 -6 5 -6 6 4 7 -2 8 -2 10 5 11 -6 12 -3 13 -5 14 4 15 -4 16 19 17 -5 18 -14
=we 4 -2 5 11 6 4 7 7 8 -5 9 -3 10 -6 12 -5 13 -3 14 -9 16 -3 18 19
=weapon 1 -2 3 21 4 -2 5 -2 6 -5 7 -3 8 -2 9 -3 12 -2 13 3 14 -2 15 -2 16 -3 17 -6 18 9
=wet 0 -2 1 -2 4 -2 5 -2 6 -2 7 23 9 6 10 -4 11 -4 12 -2 13 -2 14 18 15 -3 16 9 17 -2 18 -26
=wire 0 -2 1 -2 2 41 3 -2 4 -2 5 -2 6 -5 7 -3 8 -3 9 -4 10 30 11 -3 12 -3 13 -3 14 -6 15 -4 17 -4 18 -22
=work 0 -7 2 -2 3 -2 5 -5 6 -4 7 -3 8 7 9 6 10 6 11 -3 12 4 13 5 14 -2 15 3 16 -3 17 -5 18 8
above+acute 4 2 6 -2 14 9 18 -6
above+ajar 8 -5 15 -2 18 11
above+appliance 6 8 13 4 14 -4 18 -3
above+bare 2 5
above+basin 9 5
above+beating 3 -3 6 12 14 -5 16 6 17 7 18 -11
above+blocked 6 -3 9 3 11 10 14 -3 16 -2
above+broken 4 -2 6 2 13 -3 14 11 16 2 18 -3
above+burn 1 4
above+burnt 10 6 18 -2
above+burst 6 17 14 -8 18 -3
above+ceiling 7 4
above+cellar 16 -3 18 13
above+close 5 26 9 -2 10 -2 11 -3 12 -2 14 7 15 -2 16 -4 17 -2 18 -10
above+cold 1 2 5 23 11 -3 14 -3 15 -2 16 -3 18 -6
above+crack 6 7 18 -4
above+denied 11 6 14 2 15 -2 16 -3 18 3
above+dirt 6 -2 14 15 18 -4
above+door 1 -8 5 3 6 -2 8 -5 10 3 12 -2 14 15 15 -2 16 8 17 -2 18 -4
above+entrance 14 7 18 -7
above+fall 4 14 5 -2 6 -2 7 -2 9 2 14 -7 16 -2 18 9
above+fire 1 28 11 -2 14 -3 15 -2 18 -11
above+fitting 14 5 18 -3
above+floor 0 -2 3 -4 14 9 17 8 18 -7
above+flow 1 4 6 -8 7 3 14 6 18 -2
above+gas 13 7 14 8 18 -9
above+gush 18 6
above+heater 0 7 14 -2 16 -2
above+hedge 6 -2 14 -2 16 13 18 -7
above+help 4 9 6 -8 9 -4 11 -5 18 9
above+hold 6 32 14 -4 16 -2 18 -15
above+hot 9 -5 18 7
above+ice 6 7 17 -2 18 -2
above+ill 0 6 11 -5
above+inside 5 -3 7 2 14 -3 18 8
above+key 1 -5 8 -3 15 11
above+lamp 6 -2 10 18 13 6 14 -2 18 -10
above+leak 6 -2 7 11 9 -8 14 9 18 -2
above+little 6 27 9 -6 10 -2 11 -2 14 9 15 -2 16 -3 18 -12
above+loose 2 -3 6 19 10 -3 14 -18 16 15
above+masonry 4 -2 6 25 14 10 15 -2 16 -8 18 -10
above+much 1 19 4 2 6 -8 11 -3 14 3 16 5 18 -10
above+news 6 7 10 4 18 -6
above+noise 6 2
above+not-close 8 -3 14 6
above+not-leave 15 4 18 -4
above+not-move 18 6
above+not-open 14 19 16 -9 18 -3
above+not-work 1 2
above+open 1 9 5 -2 6 10 10 -2 14 -7 15 4 16 -8 18 8
above+paper 4 -2 6 -7 14 13 16 6 18 -8
above+past 10 5 14 5 18 -8
above+person 1 -6 2 4 4 -4 5 3 6 -9 11 -3 13 4 14 2 15 -2 16 6 18 9
above+pest 3 -2 6 -2 14 -3 16 36 18 -15
above+piece 6 23 14 -2 16 -3 18 -12
above+pipe 10 5 18 -2
above+railing 6 14 14 -3 16 -2 18 -4
above+rain 6 -2 7 9 9 -6 14 6 18 -2
above+ringing 10 15 18 -5
above+room 1 -5 6 3 7 16 9 -2 14 -4 16 5 18 -6
above+routine 14 4 15 4 16 -3
above+safety 1 3 16 7 18 -4
above+shock 2 5
above+smoke 1 -17 16 21 18 -3
above+stop 14 4 18 -3
above+street 6 4 8 12 16 -3 18 -8
above+stuck 7 5 11 -4 14 3
above+supposed 7 3
above+surface 14 5 18 -3
above+tobacco 1 -6 14 -4 16 26 18 -8
above+trapped 5 9 18 -6
above+tree 6 7 9 -6 14 -3 16 6 18 2
above+vehicle 3 3 14 2 16 9 18 -8
above+wall 6 25 14 -9 16 -3 18 -5
above+water 1 3 7 -4 18 7
above+way 6 14 14 -3 16 -6
above+we 0 3 4 -5 5 4 6 11 7 -2 9 -2 10 -2 11 -4 16 -4 17 -2 18 10
above+weapon 10 5 18 -2
above+wire 2 -5 6 7 10 18 14 -3 16 -2 18 -7
above+work 5 -4 6 -5 9 7 12 -2 14 11 18 -3
acute+basin 9 6 18 -4
acute+beating 4 4 18 -2
acute+blocked 4 -6 14 -2 18 12
acute+broken 4 -2 6 -2 14 5
acute+cabin 4 -3 16 7
acute+door 14 6 18 -5
acute+entrance 14 6 18 -5
acute+fall 4 -3 14 14 18 -10
acute+gas 9 -4 18 4
acute+key 4 -6 15 7
acute+lift 4 -3 16 7
acute+masonry 4 -2 6 -2 14 5
acute+meter 9 -4 18 4
acute+much 6 -2 14 4
acute+news 4 4 18 -2
acute+not-breathe 4 10
acute+not-work 9 6 18 -4
acute+open 4 4 9 -4 14 5 18 -2
acute+paper 4 -10 6 -2 9 -4 14 3 18 15
acute+past 4 -16 9 2 14 6 15 4 18 8
acute+person 3 -2 4 12 5 -2 12 -2 14 3
acute+room 4 6 9 6 18 -7
acute+routine 4 -13 9 2 14 3 15 4 18 6
acute+street 4 -11 14 -2 15 5 18 9
acute+tobacco 4 -3 16 7
acute+vehicle 4 -15 5 -2 14 -2 16 8 18 17
acute+we 4 2 14 7 15 -2 18 -2
ajar+blocked 5 -2 8 8 18 -2
ajar+broken 8 11 18 -2
ajar+cold 11 3
ajar+door 8 4 14 -2 15 -3 18 11
ajar+entrance 8 13 14 -2 16 -2
ajar+fall 8 -3 14 6
ajar+key 8 -15 14 -2 15 -5 18 25
ajar+lock 8 6 18 -2
ajar+loose 8 -3 14 6
ajar+news 2 3 3 -2
ajar+not-close 8 3
ajar+not-open 5 -2 8 9 18 -2
ajar+person 8 -3 14 6
ajar+vehicle 6 -2 8 -5 10 -2 14 5 15 -2 16 -3 18 14
ajar+way 2 8 3 -4 8 13 10 -3 14 -3 18 -5
ajar+we 8 9 18 -6
ajar+weapon 2 6 3 -3
ajar+wire 2 9 3 -3 8 -2 10 -3
ajar+work 8 9 18 -6
alarm+assault 3 -2 17 7
alarm+battery 1 -10 14 -2 15 26 18 -6
alarm+cabin 5 18 12 -18 15 7 16 -2 18 -3
alarm+calling 0 -2 3 -3 10 -3 15 -2 17 21 18 -3
alarm+door 1 8 15 -4
alarm+gas 3 -2 17 7
alarm+help 1 -3 15 5
alarm+injured 15 5 18 -2
alarm+lamp 10 -3 12 17 15 -4 18 -2
alarm+lift 5 13 10 -8 12 2 15 3 16 -2 18 -3
alarm+monoxide 0 9 1 -7
alarm+much 1 6 5 5 12 -3 15 -3 18 -2
alarm+news 3 -2 17 7
alarm+nobody 1 -8 15 12 18 -3
alarm+not-work 10 8
alarm+paper 15 5 18 -2
alarm+person 1 7 5 12 12 -14 15 15 16 -2 18 -9
alarm+ringing 0 5 1 7 5 -2 15 5 18 -2
alarm+room 1 13 10 -2 14 -2 15 10 18 -7
alarm+routine 5 -2 9 -2 10 -2 12 -9 14 -2 15 38 16 -2 17 -2 18 -14
alarm+street 3 -2 17 7
alarm+supposed 2 -2 15 22 17 -2 18 -10
alarm+tree 1 5 15 -2
alarm+vehicle 15 -13 17 30 18 -6
alarm+way 9 -2 10 -2 14 -3 15 23 16 -4 18 -4
alarm+we 5 8 12 -4 15 5 18 -7
alarm+work 3 -2 17 7
appliance+basin 2 7 7 -2 9 -7 13 8 18 -2
appliance+beating 2 -7 3 -3 13 12
appliance+blocked 9 12
appliance+broken 0 3 6 7 13 10 14 -16
appliance+burn 1 -20 13 21
appliance+burnt 2 3 10 -3
appliance+cabin 12 -2 13 6 16 -2
appliance+cellar 1 2 2 -3 7 -2 9 -2 10 -2 13 19 16 -2 18 -4
appliance+close 0 2 13 -2
appliance+cold 2 -3 7 -5 9 -3 13 28 14 -2 16 -2 18 -5
appliance+collapse 13 20 14 -2 18 -8
appliance+crack 13 17 14 -4 18 -9
appliance+denied 1 -2 13 16 16 -8
appliance+dirt 13 14 16 -8
appliance+door 5 -5 8 -3 12 -2 13 29 14 -7 15 -2 18 -2
appliance+drip 9 10
appliance+fall 13 19 14 -2 18 -6
appliance+fire 1 17 11 -2 18 -6
appliance+fitting 13 17 14 -13
appliance+flood 7 13 9 -4 13 -4
appliance+floor 9 7
appliance+flow 1 6 12 -3 13 15 16 -3 18 -4
appliance+gas 1 -5 2 -7 9 -2 11 4 13 23 18 -6
appliance+heater 11 -12 13 18
appliance+help 1 -3 2 -2 11 5 13 2
appliance+hiss 0 34 2 -2 9 -3 13 -13 18 -3
appliance+hot 2 -3 9 -3 11 3 13 22 14 -2 15 -2 18 -7
appliance+ice 6 -5 13 15 18 -2
appliance+inside 5 -2 13 5
appliance+key 13 6
appliance+lamp 10 -11 13 25 18 -5
appliance+leak 0 14 9 -9 13 6 14 -2
appliance+lift 12 -2 13 6 16 -2
appliance+little 13 8 14 -2
appliance+lock 13 5 18 -2
appliance+loose 6 5 13 -2 14 -2
appliance+masonry 13 5
appliance+much 0 7 13 4 18 -7
appliance+noWater 9 -7 13 10
appliance+noise 13 28 17 -16 18 -2
appliance+not-close 8 -3 12 -2 13 21 14 -5 15 -2 18 -3
appliance+not-open 5 -5 13 14 18 -2
appliance+not-stop 0 3 13 -2
appliance+not-work 2 -2 9 -2 10 -11 13 34 14 -2 15 -2 18 -4
appliance+open 9 10 18 -2
appliance+paper 0 -2 13 14 18 -8
appliance+person 9 -2 11 3 12 -3 13 5 14 -2 15 -2 16 21 18 -11
appliance+pipe 0 5 2 -2 7 3 9 -4 11 5 13 -7
appliance+power 2 -3 10 -6 11 9 13 2
appliance+railing 13 5 18 -2
appliance+rain 9 -8 13 13
appliance+ringing 13 16 14 -2 18 -3
appliance+room 0 2 7 4 9 -3 10 -3 13 10 18 -2
appliance+routine 0 7 13 -6
appliance+shock 2 13 13 -6
appliance+smell 0 26 2 -2 9 -3 10 -2 13 4 14 -2 16 -6 18 -5
appliance+smoke 1 22 2 -2 13 -14 16 -2
appliance+socket 10 24 13 -12 18 -2
appliance+soon 1 2
appliance+spark 2 -8 13 8
appliance+squeak 3 -4 9 -2 13 23 14 -4 17 -2 18 -4
appliance+street 3 -3 13 11 18 -4
appliance+stuck 3 -2 5 -2 9 -2 10 -3 13 25 14 -4 18 -6
appliance+supposed 2 26 3 -2 9 -4 13 -6 18 -5
appliance+surface 9 -7 13 10
appliance+touch 2 33 9 -2 10 -2 13 -9 14 -2 16 -2 18 -6
appliance+trapped 13 6 18 -6
appliance+water 0 2 2 -4 9 -6 11 5 13 19 16 -2 18 -3
appliance+we 0 6 1 -3 2 16 3 -3 9 -3 13 7 14 -2 18 -11
appliance+weapon 3 -2 13 13 14 -2 18 -4
appliance+wet 9 6
appliance+work 0 -13 10 6 13 15 18 -4
assault+calling 3 -2 17 7
assault+cellar 3 11 18 -3
assault+dirt 3 7 9 -3 16 -2
assault+fall 3 7 18 -3
assault+flow 3 2 9 -2
assault+gas 3 -2 17 7
assault+help 3 4
assault+intruder 3 2
assault+key 2 6 15 -4
assault+lift 2 -2 3 10 12 -2 18 -2
assault+little 3 2 9 -2
assault+much 3 2 9 -2
assault+news 0 -2 2 4 3 -12 10 5 15 -6 17 4 18 12
assault+person 3 19 9 -3 16 -2 17 -2 18 -6
assault+power 2 -2 3 -3 10 7
assault+room 2 -2 10 7 18 -2
assault+spark 2 6 15 -4
assault+street 3 2
assault+way 3 13 10 -2
assault+we 2 -2 3 15 12 -2 18 -5
assault+work 3 -2 17 7
bare+broken 2 -10 14 11
bare+fitting 2 -11 14 11
bare+lamp 2 10 10 -9
bare+person 2 8 6 -2
bare+street 2 5 10 -4
bare+way 2 5 10 -4
bare+wire 2 9 6 -2 10 -9 14 8
basin+beating 7 9 9 -7
basin+blocked 7 13 9 13 10 -2 14 -2 16 -5 18 -7
basin+broken 0 3 4 8 7 3 9 19 10 -2 14 -7 15 -2 16 -8 18 -5
basin+burst 7 3
basin+cabin 9 5 12 -3
basin+ceiling 7 4 9 -4
basin+cellar 5 -4 7 -4 9 -11 16 21 18 3
basin+close 7 -10 9 23 14 -2 18 -4
basin+cold 7 -9 9 17 11 -3 18 -2
basin+denied 9 10 18 -2
basin+dirt 7 -5 9 17 16 -10 18 -2
basin+door 5 -8 9 -5 10 5 14 -2 15 -2 16 6 18 13
basin+drip 7 -7 9 26 14 -2 18 -6
basin+entrance 9 6 16 -5
basin+fall 2 5 5 2 7 5 9 -6 18 -2
basin+fire 9 4 18 -2
basin+fitting 5 2 7 -3 9 5 14 -2
basin+flood 7 28 9 -19
basin+floor 9 5
basin+flow 7 -2 9 31 14 -3 15 -2 16 -2 18 -10
basin+gas 0 6 9 -2
basin+gush 4 -2 7 4 9 12 18 -2
basin+help 9 6 12 -2 18 -2
basin+hot 7 -10 9 17 11 -3 18 -2
basin+key 15 6 18 -6
basin+lamp 5 -2 10 6 18 -2
basin+leak 7 -3 9 24 12 -2 14 -2 18 -5
basin+leave 7 8 9 -7
basin+lift 9 5 12 -3
basin+little 7 -12 9 23 14 -2 18 -3
basin+lock 5 9 9 -3 18 -2
basin+loose 6 -2 7 -2 9 26 14 -6 16 -3 18 -5
basin+lying 7 2 9 -2
basin+much 2 2 9 9 16 -6 18 -2
basin+noWater 9 4
basin+nobody 9 21 14 -2 18 -8
basin+noise 7 4 9 -4
basin+not-close 7 6 9 -5
basin+not-leave 5 13 8 -2 9 -4 18 -2
basin+not-open 7 3 9 -9 10 4 14 -2 15 -2 16 3 18 9
basin+not-rise 4 26 7 -2 9 -11 14 -4 16 -2 18 -2
basin+not-stop 0 2 7 15 9 -4 18 -2
basin+not-work 9 21 10 -3 15 -2 18 -8
basin+open 7 6 9 -5
basin+paper 9 7 16 -5
basin+past 7 -2 9 10 18 -4
basin+person 5 -3 7 4 9 18 12 -2 18 -9
basin+pipe 7 -4 9 19 18 -3
basin+rain 7 -3 9 3
basin+room 7 -4 9 23 14 -2 18 -9
basin+routine 7 -3 9 15 18 -8
basin+safety 9 3
basin+sewage 7 27 9 -16 16 -6
basin+shock 2 13 9 -7
basin+smell 0 -4 7 -3 9 23 10 -2 14 -3 16 8 18 -7
basin+socket 9 16 10 -7 18 -2
basin+soon 7 -3 9 3
basin+squeak 7 -4 9 8 14 -3
basin+stop 5 -6 9 3 12 -2 18 6
basin+street 4 2 7 -2 9 -10 14 19 15 -2
basin+stuck 5 -4 7 -3 9 12 10 -6 15 4 18 3
basin+supposed 2 14 9 -2 13 -9
basin+trapped 5 6 9 -2
basin+tree 7 3 9 -4 16 8 18 -4
basin+vehicle 14 13 15 -2 16 -5 18 -2
basin+water 7 14 9 6 16 -2 18 -5
basin+way 7 -4 9 5
basin+we 0 2 2 8 5 -7 7 -8 9 8 10 2 11 -2 13 -6 14 -2 15 2 18 5
basin+wet 7 8 9 -5
basin+work 5 -5 7 -2 9 -6 15 7 18 9
battery+broken 1 4 15 -2 16 -2
battery+fire 1 15 15 -3 18 -6
battery+help 1 -2 15 3
battery+injured 4 -2 14 -2 15 8 18 -3
battery+much 1 2
battery+nobody 1 -8 15 9
battery+paper 15 5 18 -2
battery+person 1 3 4 -2 14 -2 15 6 18 -3
battery+ringing 1 -14 15 18
battery+room 1 2
battery+smoke 1 2
battery+vehicle 1 4 15 -2 16 -2
battery+way 1 3
beating+blocked 3 -2 9 -2 18 7
beating+broken 3 4
beating+burst 7 12 9 -9 14 -2
beating+calling 3 26 4 -4 17 -18
beating+ceiling 14 5
beating+cellar 18 4
beating+close 14 7 15 -2 18 -3
beating+door 3 -6 17 16 18 -8
beating+entrance 3 11 8 2 17 -3 18 -7
beating+fall 4 6 6 2 14 -2 18 -3
beating+fitting 3 -5 4 9 6 -2 14 20 15 -3 17 -2 18 -9
beating+flood 14 5
beating+floor 3 -6 17 11
beating+gas 2 -8 13 8
beating+gush 7 9 9 -7
beating+heater 2 3 11 -3
beating+help 3 24 4 -5 17 -7 18 -7
beating+hotWater 7 6 9 -3 14 -3
beating+intruder 8 2
beating+key 15 6 18 -5
beating+leak 3 -5 9 10
beating+lift 12 7 18 -6
beating+little 6 8 18 -4
beating+loose 6 3
beating+masonry 6 5 14 -2 18 -2
beating+much 3 -3 13 2 16 6 18 -4
beating+news 4 3 6 7 14 3 15 -3 18 -2
beating+not-close 8 2
beating+not-leave 3 -2 18 5
beating+not-work 3 -6 4 -2 7 -2 10 15 18 -2
beating+open 6 2 9 -2 12 7 14 -3 17 -2
beating+paper 3 -2 12 8 15 3 17 -2 18 3
beating+person 0 -2 1 -2 2 -2 3 7 4 -3 5 -2 7 -3 10 3 11 -2 12 -2 14 -3 17 9 18 3
beating+pest 3 -2 16 6 18 -3
beating+pipe 3 -3 7 5 9 4 14 -3
beating+ringing 3 5 17 -2
beating+room 3 4 7 -3 17 -4 18 5
beating+routine 3 -9 5 -2 7 -4 9 -3 13 2 14 3 15 -2 16 -2 17 4 18 17
beating+safety 3 -3 17 6 18 2
beating+shock 2 7 11 -3
beating+spark 2 -8 13 8 15 4 18 -3
beating+squeak 3 -3 13 5
beating+stop 18 4
beating+street 3 26 6 -2 7 2 9 -3 10 -4 13 2 14 -4 17 2 18 -9
beating+stuck 3 -4 9 7 13 2
beating+surface 14 5
beating+vehicle 3 9 5 -2 17 -3
beating+wall 3 -8 16 -2 17 20 18 -3
beating+water 15 6 18 -5
beating+way 1 -3 3 34 6 -3 7 -2 10 -2 14 -2 16 -2 17 -5 18 -7
beating+we 3 -7 13 5 17 -3 18 10
beating+weapon 3 11 7 -2 8 -2 9 -2 10 -2 16 -2 17 -3 18 10
bias 0 -2 3 -4 4 -3 5 -3 6 -3 8 -4 9 2 11 -2 12 -4 13 -4 14 5 16 2 18 24
blocked+broken 9 6 15 3 16 -5 18 -3
blocked+burst 12 6 18 -4
blocked+close 7 -3 9 14 10 2 18 -8
blocked+crack 9 -3 14 9 18 -3
blocked+denied 11 7 14 -2
blocked+dirt 7 -2 9 9 16 -5
blocked+door 5 -2 8 6 9 -2 10 15 14 -4 18 -4
blocked+drip 9 10
blocked+entrance 9 6 16 -5
blocked+fall 6 -5 7 -6 9 14 18 -2
blocked+fire 1 -6 15 2 18 6
blocked+flood 7 -2 9 4
blocked+floor 7 -2 9 12
blocked+flow 7 -4 9 12 18 -2
blocked+heater 9 -3 11 23 14 -4 16 -2 18 -5
blocked+key 15 4 18 -4
blocked+leak 9 2
blocked+lift 5 -2 7 -2 9 -5 12 27 18 -9
blocked+lock 10 3
blocked+lying 4 2
blocked+move 9 -3 10 -2 11 -2 12 4 14 5 15 -2 16 -2 18 7
blocked+much 7 -6 9 10 12 3 16 -5 18 -2
blocked+nobody 9 7 11 2 18 -4
blocked+not-open 5 -2 8 8 18 -2
blocked+not-work 9 -7 10 12 18 -3
blocked+open 3 -3 9 4 14 -2 16 -3 17 -2 18 17
blocked+paper 7 -3 10 6 12 8 16 -5 18 -6
blocked+person 3 -2 7 -3 9 12
blocked+pipe 12 6 18 -3
blocked+power 9 -2 10 16 14 -2 18 -3
blocked+rain 7 -2 9 3
blocked+room 9 12 18 -5
blocked+safety 9 -3 14 -2 15 25 18 -14
blocked+sewage 7 21 9 -9 16 -6 18 -2
blocked+street 4 -5 9 17 10 7 14 -4 15 -2 18 -4
blocked+supposed 1 -3 9 -7 10 15
blocked+tree 7 4 9 -4
blocked+vehicle 1 -7 4 -8 14 -3 18 21
blocked+wall 14 5 18 -2
blocked+water 6 -5 7 -7 9 30 10 3 16 -2 18 -8
blocked+way 9 3
blocked+we 11 3 18 -2
blocked+wet 9 6
blocked+work 6 -4 9 5
breathe+cellar 9 9 16 -3
breathe+dirt 1 20 16 -11 18 -2
breathe+hiss 0 13 9 -2 18 -4
breathe+person 1 -2 4 27 18 -13
breathe+pipe 0 13 9 -2 18 -4
breathe+sewage 0 -2 9 13 16 -4
breathe+smell 0 -2 9 13 16 -4
broken+burn 1 -5 2 5
broken+burnt 1 -8 2 8
broken+burst 7 9 9 -7
broken+cabin 5 -8 10 14 12 5 14 2 16 -2 18 -5
broken+cellar 14 5 15 4 18 -2
broken+close 8 22 10 -2 14 -11 15 4 16 2 17 -2 18 -6
broken+cold 7 -4 16 6
broken+denied 8 -7 10 -4 14 3 18 16
broken+dirt 1 36 6 -4 7 -2 8 -6 10 -2 14 -6 15 -2 16 4 18 -11
broken+door 0 -2 1 -2 5 -3 6 -2 8 29 9 -2 10 -4 12 -2 14 4 15 -2 16 4 17 -2 18 -8
broken+entrance 0 -2 3 -3 6 -4 7 -2 8 10 10 4 12 -2 14 4 15 -2 16 9 17 -2 18 -3
broken+fall 3 3 6 -2 10 3 14 2 18 -2
broken+fire 1 -4 14 6 15 3 18 -4
broken+fitting 1 -2 2 -7 4 -3 5 -2 6 -3 7 3 8 -4 9 -4 10 -3 11 -2 12 -2 13 7 14 24 15 18 16 -7 17 -2 18 -10
broken+floor 12 5 18 -2
broken+flow 7 7 9 -3
broken+gas 0 20 7 -2 8 -3 9 -2 13 -4 18 -2
broken+gush 7 6 9 -5
broken+heater 7 7 9 -7 10 -2 11 18 14 -4 18 -5
broken+help 4 -3 6 4 9 12 14 -3 18 -6
broken+hold 1 -4 14 9 18 -3
broken+injured 4 -3 14 8 18 -3
broken+inside 5 -8 14 9
broken+intruder 3 -3 8 10 9 -3 10 -2 14 18 15 -2 16 -5 18 -3
broken+key 5 7 10 -2 14 -5 15 16 18 -8
broken+lamp 8 -7 10 34 12 -14 14 -6 16 -2 18 -2
broken+leave 2 6 8 -3 10 -2 14 6
broken+lift 5 5 9 -3 10 8 11 -2 12 26 14 -5 15 -3 16 -5 18 -12
broken+lock 1 -5 7 -2 8 23 9 -2 10 -3 14 7 15 13 16 -3 17 -2 18 -16
broken+loose 2 5 6 31 10 -5 13 -2 14 -20 16 -3
broken+lying 4 -5 7 -6 8 -3 14 -7 16 32 18 -2
broken+masonry 4 -3 6 -15 8 8 9 -2 14 8 16 12
broken+much 6 -6 7 2 9 4 14 -14 16 16 18 3
broken+nobody 14 10 16 -3 18 -3
broken+noise 2 -7 6 -4 10 15 14 4 17 -4
broken+not-close 8 -9 14 11
broken+not-move 7 2
broken+not-open 8 -3 14 -3 16 10
broken+not-rise 4 18 9 -8 14 -2
broken+not-stop 0 6 7 17 9 -11 13 -2 14 -2 18 -2
broken+open 2 7 6 -9 8 6 10 -6 14 -6 16 11
broken+paper 4 -2 6 -7 9 18 16 -2
broken+past 5 15 9 -2 12 -13 14 16 18 -11
broken+person 3 3 4 -4 5 11 9 6 10 2 12 -10 14 16 16 -5 18 -13
broken+pest 7 -6 16 9
broken+piece 6 -7 14 12 16 4 18 -2
broken+pipe 0 7 7 24 9 -10 14 -4 18 -4
broken+power 2 6 10 -12 14 -3 18 12
broken+railing 6 5 14 11 16 -3
broken+room 5 -2 8 24 9 2 10 4 12 -2 14 -8 15 -2 16 -3 18 -5
broken+routine 9 17 18 -13
broken+safety 5 -2 12 9 18 -2
broken+sewage 7 -3 9 11 16 -5
broken+smell 1 -5 2 5 14 -2 16 4
broken+smoke 1 2
broken+socket 1 -4 2 3 8 -2 9 -2 10 34 14 -6 15 -2 16 -4 18 -8
broken+street 1 -6 2 3 7 -4 8 -2 10 11 14 12 16 -6 18 -2
broken+supposed 8 4 10 3 12 5 14 -2 15 5 16 -2 18 -11
broken+trapped 5 9 15 -9
broken+tree 6 19 14 -3 16 -5 18 -2
broken+vehicle 8 -4 14 -15 15 5 16 10 18 9
broken+wall 2 5 6 6 7 -4 10 -2 14 -5 16 4
broken+water 7 12 14 -2 16 4 18 -4
broken+way 1 -3 4 -2 5 -5 6 6 7 3 8 -3 9 -4 10 -3 12 -2 14 28 15 -2 18 -7
broken+we 0 3 1 14 6 -4 7 -2 8 2 9 -2 10 -3 12 3 14 12 15 -6 16 -4 18 -10
broken+wire 2 -2 10 4 14 7 17 -2
broken+work 8 -4 9 16 10 -2 14 -7 16 10 18 -10
burn+burnt 1 -5 2 5
burn+cellar 1 5
burn+collapse 1 4
burn+dirt 1 13 16 -9
burn+door 1 4
burn+fall 1 7 16 -4
burn+fitting 1 2
burn+floor 1 5
burn+hedge 1 10 16 -3
burn+help 1 10 10 -9
burn+lamp 1 -5 2 -2 10 12
burn+much 1 3
burn+nobody 1 -7 18 9
burn+noise 1 3 10 -2
burn+not-leave 1 9 5 -2 18 -7
burn+open 1 10 10 -6 18 -2
burn+past 1 9 18 -4
burn+person 1 9 10 -4 18 -2
burn+room 1 10 16 -2 18 -3
burn+safety 1 7 16 -2 18 -2
burn+smell 1 -3 2 7
burn+smoke 1 6 2 -2 10 -3
burn+socket 1 -5 2 5
burn+street 1 10 16 -2 18 -3
burn+supposed 1 -10 18 12
burn+tobacco 1 7 14 -2 16 -2
burn+vehicle 1 3 15 -2 18 6
burn+water 1 -5 10 7
burn+way 1 4 2 -3
burn+we 1 13 5 -2 18 -7
burn+wire 1 3 2 -3
burnt+cellar 1 3 2 -3
burnt+door 10 7 18 -2
burnt+entrance 2 -6 10 7
burnt+heater 0 4 11 -2
burnt+help 1 6 18 -2
burnt+hot 1 3
burnt+ill 0 2
burnt+lamp 2 -3 10 23 14 -4 16 -2 18 -5
burnt+much 1 2 10 4 14 -2
burnt+nobody 1 3
burnt+noise 1 3 2 -3
burnt+not-open 1 5
burnt+past 1 9 18 -2
burnt+power 2 -3 10 5
burnt+smell 0 -3 1 19 2 4 10 -5 16 -4 18 -2
burnt+socket 1 -4 2 14 10 -7
burnt+spark 1 2 2 -2
burnt+street 10 8 14 -3
burnt+way 1 9 16 -4
burnt+we 1 3
burnt+wire 2 7 10 -5
burst+cabin 5 2 12 -2
burst+cellar 7 17 9 -9 14 -4
burst+denied 9 11 18 -5
burst+door 7 4 8 -2
burst+entrance 8 -3 14 6
burst+fall 6 2 7 2 9 -2
burst+floor 8 -2 14 4
burst+gas 0 -4 14 -2 18 6
burst+gush 7 15 9 -10 14 -2
burst+heater 7 23 9 -7 11 -11
burst+help 6 10 7 3 11 -4 14 -2 18 -4
burst+hot 7 3 14 -3
burst+hotWater 7 3 9 26 11 -5 14 -5 18 -8
burst+leave 0 -3 14 -2 18 6
burst+lift 12 5 18 -3
burst+little 7 -2 9 4
burst+loose 7 7 14 -4
burst+lying 7 5 9 -5
burst+masonry 6 17 14 -8 18 -3
burst+meter 7 -6 14 7
burst+much 6 22 7 9 9 -7 14 -6 17 -2 18 -7
burst+news 7 3
burst+noise 7 6 18 -2
burst+not-move 7 4 14 -2
burst+paper 0 -4 7 -9 9 -2 12 5 14 -2 18 20
burst+past 7 -4 9 5 14 7 18 -3
burst+person 4 -2 7 11 9 -5 14 -3
burst+pipe 0 -3 7 6 9 -10 11 -3 12 2 14 14 18 3
burst+room 7 8 14 -6
burst+routine 7 4 11 -4
burst+sewage 7 12 9 -2 16 -7
burst+smell 7 8 9 -2 16 -4
burst+soon 6 4
burst+squeak 6 24 7 -4 8 -2 9 2 10 -2 14 -4 17 -2 18 -6
burst+street 6 -4 7 10 9 -6 10 -2 14 19 16 -2 18 -8
burst+tree 6 3
burst+vehicle 6 4
burst+wall 7 -8 14 11
burst+water 7 15 9 -5 14 -3 18 -3
burst+way 7 13 9 -5 16 -7
burst+we 4 -2 7 5 14 4 16 -4
cabin+calling 5 6 12 -5
cabin+cellar 5 -5 12 6
cabin+close 12 -6 18 7
cabin+denied 10 -7 12 10
cabin+dirt 5 7 12 -10 16 5
cabin+door 5 2 12 -2
cabin+fire 1 11 5 -2 12 -4 18 -2
cabin+fitting 12 -3 16 6
cabin+floor 10 -6 12 8
cabin+flow 12 -2 13 6 16 -2
cabin+gas 12 5 18 -4
cabin+heater 5 -2 11 8 12 -3 18 -2
cabin+help 5 10 12 -10
cabin+inside 5 9 12 -9
cabin+lamp 5 -5 12 9
cabin+leak 9 3 12 -2
cabin+leave 5 -5 12 6
cabin+lift 0 -3 3 -2 4 -4 5 8 6 -2 7 -2 8 -2 9 -2 10 -4 12 6 14 -2 16 9 17 -3 18 4
cabin+move 4 -3 16 7
cabin+much 5 6 10 -4 12 2 18 -2
cabin+nobody 5 10 12 -6 18 -3
cabin+not-leave 5 12 12 -6
cabin+not-move 5 14 12 -13
cabin+not-open 5 2 12 -2
cabin+not-work 5 2 12 -2
cabin+open 12 -3 16 6
cabin+paper 5 -6 18 8
cabin+past 12 -2 18 4
cabin+person 1 -2 2 -2 4 -4 10 -3 11 -2 12 2 14 -2 15 2 16 9 17 -2 18 8
cabin+railing 12 9 18 -7
cabin+ringing 5 19 12 -7 16 -3 18 -6
cabin+room 12 7 18 -5
cabin+routine 12 6 15 7 18 -9
cabin+safety 12 5
cabin+smell 0 -3 5 -4 12 -11 16 28 18 -4
cabin+spark 2 11 5 -2 12 -3
cabin+stop 5 -6 9 3 12 4
cabin+street 12 -3 16 6
cabin+stuck 5 7 12 2 18 -4
cabin+tobacco 4 -4 5 -2 12 -5 16 15
cabin+trapped 5 7 12 -3 18 2
cabin+tree 10 -4 12 10 18 -3
cabin+vehicle 4 -3 16 7
cabin+water 9 2
cabin+way 5 -8 12 -3 14 8 16 6
cabin+we 2 6 5 9 10 -5 11 2 12 -14 14 2 16 -3 18 9
calling+close 17 6
calling+door 3 4 17 2
calling+gas 0 -2 3 -3 10 -2 14 -2 17 14 18 -3
calling+help 3 5 4 5 5 6 9 -5 17 -3
calling+inside 4 -5 5 6
calling+lift 4 -10 5 30 12 -10 17 -4
calling+lock 17 6
calling+masonry 14 -2 17 7 18 -4
calling+news 3 -2 17 7
calling+noise 8 -2 17 10 18 -2
calling+not-work 4 -3 5 3
calling+past 14 -2 17 7 18 -4
calling+person 3 8 4 3 5 12 9 -7 12 -5 14 -3 16 -2 17 18 18 -15
calling+pipe 0 -2 7 -2 9 40 10 -2 11 -2 14 -3 15 -2 16 -2 17 -7 18 -12
calling+room 4 8 5 -3 8 -2 14 -3 17 12 18 -7
calling+routine 9 10 18 -4
calling+street 3 -2 17 7
calling+surface 14 -2 17 7 18 -4
calling+tobacco 14 -2 16 -5 17 21 18 -5
calling+wall 4 11 9 -5
calling+water 4 7 9 -4
calling+we 4 6 8 -2 9 -4 17 8 18 -3
calling+work 3 -2 17 7
calm 0 -9 1 -6 2 -6 3 -11 4 -9 5 -5 6 -4 7 -3 8 -7 9 5 10 4 11 2 12 -4 13 -4 14 10 15 5 16 5 18 38
ceiling+cellar 2 10 6 8 7 -2 10 -2 14 -8 16 -2
ceiling+collapse 6 4 14 -2
ceiling+crack 6 -2 14 17 16 -2 18 -3
ceiling+denied 16 9 18 -4
ceiling+dirt 0 -7 6 -2 14 -4 16 27 18 -5
ceiling+door 14 5
ceiling+drip 6 -2 7 15 9 -12
ceiling+fall 6 28 7 -4 14 -12
ceiling+fire 1 4 18 -2
ceiling+flood 7 -2 14 9 18 -2
ceiling+flow 1 7 2 -3 7 7 9 -7
ceiling+gas 7 5 9 -5
ceiling+ill 0 -5 16 5
ceiling+intruder 8 -2 14 4
ceiling+lamp 1 6 2 14 7 -12 9 -2 10 -3
ceiling+leak 2 17 7 -8 9 -2 10 -2
ceiling+lock 8 -2 14 4
ceiling+loose 1 5 2 3 6 -3 7 7 9 -7 14 -6 16 4
ceiling+masonry 6 21 7 -3 10 -2 14 -3 16 -3 18 -4
ceiling+much 0 -4 7 13 9 -7 16 3
ceiling+nobody 7 2
ceiling+not-open 7 2
ceiling+open 6 7 7 5 9 -4 18 -2
ceiling+paper 6 -5 16 6
ceiling+past 7 -8 9 -4 14 20 18 -2
ceiling+person 6 3 7 10 18 -4
ceiling+piece 6 12 14 -5 18 -2
ceiling+pipe 7 5 9 -5
ceiling+rain 2 7 6 -3 7 27 9 -2 10 -2 14 -6 16 -2 18 -8
ceiling+room 1 3 6 16 7 16 9 -5 10 -2 14 -7 16 -4 18 -6
ceiling+smell 0 -8 16 8
ceiling+smoke 1 13 2 -5 6 -2 16 -4
ceiling+soon 7 5 9 -5
ceiling+spark 2 -10 6 11
ceiling+street 6 -12 14 -3 16 16
ceiling+surface 6 -4 7 -6 8 -3 9 -2 14 33 15 -2 16 -2 18 -6
ceiling+tree 6 -13 14 -3 16 16
ceiling+vehicle 8 -2 14 4
ceiling+wall 6 -6 14 6
ceiling+water 2 4 6 -2 7 5 9 -13 14 9
ceiling+way 1 8 14 -2 16 -4
ceiling+we 0 -4 6 3 14 -3 16 3 17 2
ceiling+weapon 14 5
ceiling+wet 7 4
ceiling+wire 2 19 6 -12 10 -3 14 -2
cellar+close 1 2 14 6 18 -6
cellar+collapse 14 2
cellar+denied 9 3
cellar+dirt 5 2 7 3 16 -2
cellar+door 1 -3 2 -7 5 16 6 -2 7 -3 8 -2 9 -2 12 -2 14 21 15 -3 16 -5 17 -3
cellar+drip 7 -2 9 20 10 -2 11 -2 14 -2 16 -2 18 -4
cellar+fall 5 17 14 -10 18 -2
cellar+fire 1 29 13 -2 14 -2 15 -2 18 -14
cellar+fitting 2 -5 5 3 8 -2 14 18 15 -2 16 -2 18 -2
cellar+flood 7 25 9 -3 14 -2 16 -5 18 -6
cellar+floor 7 -11 14 2 16 14
cellar+flow 7 13 9 -10
cellar+gas 0 9 7 -4 9 2 10 4 15 5 16 -2 17 -6 18 -2
cellar+gush 7 -4 9 4
cellar+heater 0 2 11 2 15 6 18 -5
cellar+help 4 19 5 -2 10 5 14 2 16 -2 18 -11
cellar+hot 1 3 2 -3 7 3 14 -3
cellar+inside 12 6
cellar+intruder 14 -2 15 19 16 -2 18 -12
cellar+key 15 13 18 -6
cellar+lamp 10 23 13 -2 14 -2 16 -3 18 -6
cellar+leave 5 12 12 4 14 -7 18 -5
cellar+lift 5 -5 9 -2 10 -2 12 22 14 -2 18 -4
cellar+lit 10 6 18 -4
cellar+little 1 6
cellar+loose 2 2 10 4
cellar+lying 2 4 10 -3 14 -2 16 17 18 -6
cellar+masonry 6 17 7 -3 14 -7 16 -3
cellar+meter 0 -2 2 -10 7 -8 9 -5 14 7 18 20
cellar+move 9 4
cellar+much 1 2 7 2 9 -2 10 6 14 2 15 5 16 -2 18 -9
cellar+noWater 7 -4 9 33 10 -3 14 -4 15 -2 16 -3 18 -7
cellar+noise 0 10 1 4 2 -8 9 -2 10 4 18 -2
cellar+not-close 5 7 14 -3
cellar+not-hold 12 11 18 -2
cellar+not-leave 5 4
cellar+open 1 4 7 -7 16 8 18 -5
cellar+paper 0 -2 10 7 14 -8 16 5 18 -2
cellar+past 7 13 10 9 13 -2 14 -9 16 2 18 -6
cellar+person 0 2 1 2 3 -6 4 5 5 -10 7 5 9 -3 10 -5 12 3 14 -4 15 4 16 -5 17 -4 18 20
cellar+pest 7 -2 10 -2 14 -2 16 22 18 -9
cellar+pipe 7 9 9 14 10 -2 14 -6 16 -2 18 -5
cellar+power 10 19 14 -2 16 -3 18 -6
cellar+rain 7 11 9 -9
cellar+ringing 4 15 18 -6
cellar+room 2 -4 12 6 14 3 15 5 18 -6
cellar+routine 7 -7 10 -2 12 7 16 -2 18 9
cellar+safety 14 4
cellar+sewage 0 -2 7 -6 9 14 14 -2 16 5 18 -2
cellar+smell 0 12 2 -3 10 -3 11 -2 12 -2 14 -6 15 -2 16 25 17 -2 18 -10
cellar+smoke 1 12 16 -2 18 -3
cellar+socket 2 -5 10 6
cellar+spark 1 4 2 8 10 -2 15 -2
cellar+squeak 5 10 6 2 14 -6
cellar+stop 5 -13 12 6 18 13
cellar+street 2 2 7 8 10 5 13 -2 14 -4 15 4 16 -2 18 -6
cellar+stuck 2 -7 5 -5 7 -2 9 -3 14 39 16 5 18 -17
cellar+sulphur 0 2
cellar+supposed 14 -2 18 7
cellar+surface 2 -7 14 4 16 12 18 -2
cellar+tobacco 0 25 16 -16 18 -2
cellar+trapped 5 11 18 -4
cellar+tree 6 2 10 6 14 -2 16 -2
cellar+vehicle 1 2 14 -2 15 15 18 -10
cellar+wall 14 6 16 -2
cellar+water 0 -2 1 -5 2 -8 5 -2 6 -2 7 37 9 -20 11 -2 12 -2 14 2 15 -2 16 -5 17 4 18 11
cellar+we 1 4 3 -3 5 16 9 -4 12 -2 14 -10 16 3 17 2 18 3
cellar+weapon 3 -4 18 8
cellar+wet 7 -3 10 -2 14 -4 16 27 18 -11
cellar+wire 2 6 6 -4 10 3
cellar+work 5 -5 18 6
close+cold 5 17 11 -2 14 -2 16 -2 18 -4
close+collapse 18 4
close+dirt 5 -2 8 -2 9 2 14 -3 17 2 18 9
close+door 0 -2 1 -2 4 -2 5 12 6 -3 7 -2 8 3 9 -3 10 3 11 -2 12 4 13 -2 14 -5 15 -6 17 -2 18 9
close+entrance 5 -2 6 -2 8 -3 9 -2 10 -3 14 -2 15 -2 16 -5 17 21 18 7
close+fall 10 -2 14 16 16 8 18 -16
close+fire 1 2
close+fitting 6 -2 8 -2 14 14 15 8 18 -8
close+flood 7 2 9 6 16 -2 18 -2
close+gas 0 2 13 -2
close+gush 7 -4 9 4
close+heater 11 5 18 -2
close+help 10 -4 12 10 14 2
close+hot 11 5 18 -2
close+lift 10 -3 12 6 18 4
close+little 10 -2 14 -3 15 10
close+lock 8 7 9 -2 12 -2 14 -11 15 5 17 3 18 8
close+loose 10 6
close+move 9 5 18 -3
close+much 9 -2 14 3 18 8
close+news 14 7 15 -2 18 -3
close+noise 8 -2 16 -2 17 13 18 -5
close+not-close 8 -2 16 -2 17 7 18 -2
close+paper 14 9 18 3
close+past 7 3 12 -6 16 -2 18 7
close+person 8 2 14 7 18 -7
close+pipe 7 -2 9 2
close+power 10 6 18 -3
close+railing 14 9 18 -5
close+room 8 12 10 -2 14 -5 17 3 18 -3
close+routine 7 -3 9 3 14 7 18 -3
close+safety 14 7 18 -3
close+smell 0 3 13 -2
close+squeak 10 -3 14 7 15 9 16 -2 17 -2 18 -4
close+street 9 9 14 -3 16 5 18 -4
close+stuck 14 6 18 -5
close+supposed 7 -3 9 9 18 -2
close+surface 14 -5 16 12 18 -3
close+tobacco 14 -5 16 12 17 -2 18 -3
close+tree 16 6 18 -2
close+vehicle 10 6 18 -4
close+wall 7 13 16 -2 18 -5
close+water 7 2 9 11 16 -2 18 -7
close+way 10 6 16 5 18 -4
close+we 5 11 6 -2 7 4 8 -2 10 -2 12 -4 13 -2 14 -11 15 -2 16 2 17 18 18 -8
close+wet 7 -2 9 2
close+wire 2 -3 9 -2 10 34 14 -2 15 -2 16 -2 17 -2 18 -11
close+work 5 -4 10 -4 12 9 14 10
cold+door 0 -4 11 6
cold+fall 0 -4 11 5
cold+fire 1 4 18 -2
cold+fitting 8 -3 14 5
cold+flood 7 -5 13 7
cold+flow 7 -9 9 10
cold+gas 2 -3 11 9 13 -5
cold+gush 7 -3 9 3
cold+heater 0 -2 11 16 18 -5
cold+help 11 13 13 -3 18 -3
cold+hot 2 -2 7 -9 9 22 13 -3 18 -3
cold+hotWater 9 -6 11 9
cold+ill 0 -4 11 4
cold+little 7 -5 11 7
cold+lying 7 -4 16 6
cold+much 7 -7 9 6 11 8 18 -3
cold+not-close 8 -5 11 -2 14 10
cold+open 0 -4 7 -3 9 2 11 6
cold+paper 7 -3 9 3 13 3 18 -2
cold+person 0 -3 2 -2 8 -2 11 16 13 -3 14 2 18 -5
cold+pest 7 -4 16 6
cold+pipe 2 -3 7 -2 9 4 11 7 13 -5
cold+power 2 -3 11 9 13 -5
cold+rain 7 -3 9 3
cold+room 7 -3 8 -2 9 -3 10 -3 11 38 16 -2 18 -15
cold+routine 11 2
cold+safety 9 3
cold+sewage 9 3
cold+supposed 11 8 18 -6
cold+vehicle 11 11 18 -8
cold+wall 7 -4 16 6
cold+water 2 -2 7 -12 9 5 11 15 13 -4 14 -2 16 3 18 3
cold+we 0 -2 7 -3 9 3 11 27 16 -2 18 -16
cold+wet 7 -3 9 3
collapse+door 5 -3 12 4 14 -2 18 4
collapse+fall 1 4 10 -2 14 22 15 -3 16 -3 18 -8
collapse+fire 1 -2 4 6 18 -4
collapse+fitting 14 13 18 -3
collapse+injured 4 -3 18 4
collapse+lifeless 4 2
collapse+lift 5 -3 12 4
collapse+lock 18 4
collapse+not-close 5 -3 12 4
collapse+person 1 -3 4 20 14 -3 18 -5
collapse+street 4 -3 14 2 18 3
collapse+tobacco 1 7 14 -2 16 -2
collapse+vehicle 14 17 15 -2 18 -7
collapse+way 4 2
collapse+we 5 -4 12 4 14 4
collapse+work 18 4
crack+fall 6 -8 14 9
crack+floor 14 7 18 -4
crack+gas 14 12 18 -8
crack+little 0 -2 14 10 18 -6
crack+loose 6 15 14 -14
crack+masonry 6 -8 14 26 16 -3 18 -5
crack+move 9 -3 14 9 18 -3
crack+much 13 5 14 10 16 -3 18 -6
crack+open 6 6 14 -6
crack+paper 13 7 14 6 18 -12
crack+person 14 3
crack+room 0 -2 14 9 18 -6
crack+routine 14 3
crack+safety 14 3
crack+street 14 13 18 -3
crack+trapped 13 6 18 -6
crack+vehicle 6 -2 14 2
crack+wall 9 -2 14 25 16 -3 18 -9
crack+we 13 6 14 4 18 -7
crack+work 13 6 18 -6
denied+dirt 9 -2 13 8 16 8 18 -4
denied+door 8 -5 10 5 14 6 18 -2
denied+drip 9 8 14 -2 18 -2
denied+fire 1 -3 13 3
denied+gas 1 -3 13 3
denied+heater 11 23 14 -3 16 -2 18 -9
denied+hedge 16 2
denied+hot 10 3
denied+hotWater 9 6 18 -3
denied+key 15 9 18 -5
denied+lamp 5 -4 9 -2 10 30 11 -2 12 5 14 -2 15 -2 16 -2 18 -13
denied+lift 5 -2 10 -7 12 12 18 -2
denied+loose 16 4
denied+much 10 4 11 6 14 4 18 -9
denied+nobody 15 3 16 -2
denied+noise 17 18 18 -10
denied+not-close 8 -7 14 9
denied+not-leave 5 -3 18 7
denied+not-open 5 -2 10 6 18 -2
denied+not-work 5 -3 15 7 18 3
denied+person 10 -3 12 8 16 -2 18 2
denied+pipe 9 3
denied+power 10 -12 18 20
denied+room 8 -5 14 7
denied+routine 14 4 15 -2 16 -2 18 5
denied+smell 16 3 18 -2
denied+soon 5 -3 18 7
denied+supposed 5 -5 9 -2 11 -2 12 3 16 11
denied+tree 18 2
denied+vehicle 14 3 16 -2 18 2
denied+water 9 8 18 -4
denied+way 15 3 16 2
denied+we 5 -3 12 13 18 -2
dirt+door 1 11 8 -6
dirt+entrance 8 -5 9 5 14 -6 16 20 17 3 18 -9
dirt+fall 9 -2 14 -4 16 26 18 -12
dirt+fire 1 17 14 -3 16 -4 18 -6
dirt+fitting 1 -2 12 -4 16 12 18 -2
dirt+flood 7 -18 16 27 18 -2
dirt+floor 7 -11 9 -3 16 20 18 -2
dirt+flow 3 2 9 7 16 -8
dirt+gas 0 4 16 8 18 -7
dirt+gush 7 -4 9 4
dirt+heater 7 8 11 7 16 -11
dirt+hedge 6 5 16 -5
dirt+help 5 7 12 -7 16 3
dirt+hot 1 10 9 7 16 -10 18 -2
dirt+ill 0 -5 16 5
dirt+injured 4 -5 16 -3 18 10
dirt+inside 5 10 16 -2 18 -6
dirt+lamp 10 3
dirt+lifeless 4 10 16 -9
dirt+lift 12 4
dirt+little 3 2 9 -2
dirt+loose 9 11 14 -2 16 -2
dirt+lying 4 6 16 5 18 -6
dirt+masonry 6 5 8 -5 12 6 14 -10 16 12 18 -4
dirt+much 0 -3 7 -4 8 -2 14 -8 16 20 17 5 18 -7
dirt+news 16 2
dirt+nobody 1 -7 11 -7 16 27 18 -6
dirt+noise 8 -2 16 -2 17 10 18 -3
dirt+not-breathe 4 -4 16 7
dirt+not-close 8 -2 16 -2 17 7 18 -2
dirt+not-leave 5 -8 12 9
dirt+not-move 5 6 12 -5
dirt+not-open 5 8 14 21 16 -12 18 -9
dirt+not-work 4 4 10 2 12 7 16 -7 18 -5
dirt+open 6 4 16 -3
dirt+paper 0 -3 7 -2 16 5 17 5 18 -2
dirt+past 7 3 16 4 18 -4
dirt+person 1 -5 6 7 9 -2 11 -2 14 -4 16 13 17 -2
dirt+pest 16 13 18 -4
dirt+piece 6 -4 14 -8 16 14
dirt+pipe 7 -2 9 3
dirt+power 10 -9 16 18 18 -4
dirt+rain 9 6 16 -6
dirt+room 4 2 7 -6 9 -2 16 19 18 -6
dirt+routine 7 -4 9 -5 12 7 14 -6 16 16 18 -3
dirt+safety 14 -6 16 9 18 -2
dirt+sewage 7 -2 9 9 16 -7
dirt+smell 0 2 1 -2 4 -5 9 -2 11 10 16 14 18 -5
dirt+smoke 1 9 16 -7
dirt+soon 9 6 16 -6
dirt+stop 16 11 18 -8
dirt+street 0 2 4 -6 9 9 14 -8 18 8
dirt+stuck 14 -2 16 4
dirt+supposed 9 3 16 11 18 -9
dirt+tobacco 16 3
dirt+trapped 5 13 18 -10
dirt+tree 6 2 7 -2 11 -7 16 14 18 -3
dirt+vehicle 4 -7 9 2 14 -2 16 -3 18 12
dirt+wall 1 4 12 10 14 -3 16 -9
dirt+water 7 -3 9 2 11 -2 16 8 18 -3
dirt+way 0 2 1 -3 7 -10 9 13 10 -2 14 -4 16 17 18 -7
dirt+we 0 -3 1 9 5 5 7 -3 8 -2 10 -2 11 -3 14 -3 15 -2 16 -11 17 4 18 16
dirt+wet 7 10 9 -3 11 -2
dirt+wire 16 8
dirt+work 9 11 16 -3
door+entrance 1 -2 5 -2 6 -2 8 22 9 -2 10 -3 14 5 17 4 18 -10
door+fall 0 -3 1 -2 5 10 10 -2 14 20 15 -4 16 -2 18 -9
door+fire 1 10 14 -2 15 4 18 -7
door+fitting 1 7 6 -2 8 14 10 -5 14 5 15 -2 16 -2 17 -2 18 -5
door+flood 7 -5 9 -2 14 17 18 -7
door+floor 8 -3 14 10 16 2 18 -2
door+flow 7 5 9 -3
door+gas 5 2 8 -3 13 2 14 3
door+heater 0 -2 11 4
door+hedge 16 -4 18 6
door+help 5 6 10 -3 12 3 14 5 18 -6
door+hold 6 23 14 -11 16 -2 18 -3
door+hot 1 14 2 -2 10 -3 16 -5
door+hotWater 8 -2 14 4
door+ice 6 11
door+ill 0 -2 11 2
door+inside 5 20 13 3 14 -4 18 -8
door+intruder 8 24 14 -12 17 -2
door+key 1 -5 5 -3 8 -12 10 -2 12 -2 13 2 14 -6 15 9 16 -3 17 -2 18 28
door+lamp 1 6 2 -2 5 -2 10 8 14 -2 18 -3
door+leak 13 4
door+leave 5 17 14 -7 18 -5
door+lift 5 2 8 -7 10 -2 12 20 14 -5 18 -2
door+little 13 8 14 -2
door+lock 5 -2 14 -4 15 -6 17 4 18 14
door+loose 2 -7 5 -2 6 -3 9 -2 10 11 14 22 15 -2 16 -2 17 -2 18 -7
door+lying 8 -4 14 -2 16 18 18 -2
door+masonry 6 -2 8 -8 16 12
door+meter 13 2
door+much 3 3 6 6 7 2 9 -2 14 -8 17 10 18 -5
door+nobody 5 -7 12 8 15 3 18 -3
door+noise 2 -4 8 3 10 3 12 -2 14 -5 17 20 18 -6
door+not-close 5 -2 8 -8 10 -2 12 8 13 2 14 19 17 -3 18 -2
door+not-hold 8 8 14 -2
door+not-leave 5 10 14 -2 18 -4
door+not-open 1 -2 5 10 9 -5 12 -7 13 3 14 -7 15 9 16 2 17 -2 18 2
door+not-work 5 13 8 -3 10 -3 12 -2 14 9 15 -4 18 -3
door+open 0 -4 1 -2 5 -5 8 -4 11 4 12 5 14 11 15 4 18 -7
door+paper 13 2 14 2
door+past 1 -2 7 -4 9 -2 10 -3 14 9 15 3 16 21 18 -16
door+person 0 -2 1 -5 8 -2 9 -2 10 -2 12 -2 13 3 14 -4 15 -3 16 5 17 4 18 14
door+pipe 5 2 7 5 14 -4
door+power 9 -2 10 16 14 -2 18 -3
door+ringing 1 14 15 -7
door+room 3 4 5 8 7 -2 8 7 9 -2 10 -4 12 -4 14 13 15 -3 18 -9
door+routine 17 9 18 -8
door+safety 10 -2 14 13 16 -2 17 -2
door+shock 2 8 14 -5
door+smell 14 -2 16 4
door+smoke 14 -2 15 -3 16 5 18 4
door+socket 2 -7 10 8
door+spark 1 11 2 -4 10 -4
door+squeak 1 -2 5 4 8 -3 9 -2 10 -5 12 -2 14 -9 15 -2 16 -3 17 37 18 -7
door+street 5 -2 6 20 9 -3 10 -2 14 -11 16 11 18 -6
door+stuck 2 -4 5 -3 13 3 14 16 15 -6
door+supposed 8 5 14 -5 18 6
door+surface 1 8 14 3 16 -3 18 -2
door+threat 3 31 5 -2 14 -3 17 -5 18 -9
door+tree 1 2 9 -2 14 -2 18 6
door+vehicle 5 -2 14 -2 15 28 16 -2 17 -2 18 -13
door+water 7 2 9 -2
door+way 1 5 8 2 10 2 16 10 17 -3 18 -6
door+we 1 4 3 7 5 19 8 -2 9 -3 14 -7 15 3 16 -6 17 -2 18 -7
door+wire 2 -4 10 12
door+work 5 -4 10 -4 12 9 14 10
drip+fire 11 3 18 -2
drip+flood 11 3 18 -2
drip+floor 7 -2 9 9
drip+heater 9 -5 11 17 18 -5
drip+help 9 3 18 -2
drip+leak 9 18 11 -2 14 -2 18 -6
drip+little 9 -2 11 13 18 -4
drip+loose 6 -2 7 10 9 -7
drip+much 7 2
drip+not-stop 7 -3 9 10 18 -2
drip+open 9 12
drip+paper 11 3 18 -2
drip+person 9 6 18 -3
drip+pipe 7 -2 9 11 10 -2 11 8 14 -2 16 -2 18 -4
drip+room 7 6 9 4 18 -4
drip+socket 2 10 9 -4 10 -4
drip+street 9 3
drip+water 2 3 6 -2 7 6 9 3 10 -2
drip+we 9 4 18 -2
drip+wet 7 -5 9 11
drip+work 9 3
entrance+fall 6 8 14 -6 17 4 18 -3
entrance+fire 1 9 8 2 18 -8
entrance+fitting 8 36 14 -20 16 -2 18 -4
entrance+floor 5 -2 6 -2 8 -3 9 -2 14 3 15 24 16 -3 17 -3 18 -7
entrance+hedge 14 -2 16 8 18 -3
entrance+help 6 8 10 -2 14 2 16 -4 17 -2 18 6
entrance+hotWater 8 -2 14 4
entrance+ice 6 12 13 -2 16 -2
entrance+intruder 3 23 8 6 10 -2 14 -10 16 -5 17 -2
entrance+key 6 -2 8 9 9 -2 10 -3 11 -2 14 -8 15 29 16 -4 17 -2 18 -8
entrance+lamp 2 -4 8 -7 10 25 14 -3 16 -3 18 -2
entrance+lock 8 13 14 -3 17 -3
entrance+loose 6 15 14 -7 16 -6
entrance+lying 8 -2 14 -2 16 16 18 -6
entrance+masonry 6 18 8 14 14 -18 18 -6
entrance+much 6 3 8 -3 9 2 10 -2 14 5 16 -6 17 14 18 -5
entrance+nobody 14 2
entrance+noise 8 -10 17 17 18 -3
entrance+not-close 3 -2 8 18 12 -2 14 -9 16 -3 17 9 18 -3
entrance+not-open 8 -4 14 2 15 2 16 8 18 -2
entrance+not-work 8 6 14 -3 15 6
entrance+open 6 -4 8 17 9 -2 10 -2 14 34 15 -11 16 -6 17 -3 18 -16
entrance+paper 8 -2 9 5 14 6 16 -4 17 6 18 -7
entrance+past 14 5 16 4 18 -5
entrance+person 1 4 3 10 4 -2 6 -2 9 -3 11 -2 14 3 15 -2 17 -3 18 3
entrance+pest 16 4
entrance+power 2 -3 10 4
entrance+sewage 9 6 16 -5
entrance+squeak 6 -2 8 -4 9 -2 10 -3 14 30 15 -2 16 -4 17 3 18 -8
entrance+street 16 4 18 -2
entrance+stuck 8 2 14 -2 16 4
entrance+supposed 8 6 14 -4
entrance+surface 14 9
entrance+threat 3 8 18 -3
entrance+tree 6 5
entrance+vehicle 8 -4 14 -3 16 15 18 -2
entrance+way 10 3 16 3
entrance+we 5 -3 6 10 8 3 10 -2 14 -4 15 10 16 -2 17 15 18 -20
entrance+weapon 3 9 18 -4
entrance+work 8 15 9 -2 10 -2 14 9 15 -2 18 -12
fall+fire 1 -3 14 6 16 5 18 -7
fall+fitting 1 -3 3 -3 4 21 5 5 6 -6 9 -2 10 -2 14 9 15 -2 16 -2 17 -2 18 -8
fall+flood 7 2
fall+flow 9 2
fall+gas 0 15 7 -2 9 2 14 -11
fall+gush 7 3
fall+heater 0 -2 11 16 14 -2 18 -5
fall+hedge 6 2 10 12 14 -2 16 -8 18 -3
fall+help 0 -2 4 10 6 -11 11 2 16 5 18 -2
fall+ice 6 6 17 -2 18 -2
fall+ill 0 -2 11 2
fall+injured 4 15 14 -8 16 -2 18 3
fall+key 5 -2 15 -5 18 9
fall+lamp 3 -2 6 -6 10 24 14 -4 16 -2 18 -5
fall+leave 5 12 14 -8
fall+lift 12 4 18 -3
fall+little 1 -2 6 -15 14 27 18 -5
fall+loose 6 7 8 -2 14 7 16 -4
fall+lying 14 11 16 -5
fall+masonry 4 -2 6 15 14 9 16 -9 18 -3
fall+move 0 6 14 -6
fall+much 4 4 6 -8 7 -3 9 3 10 6 14 -3 16 3 18 5
fall+news 4 4 18 -3
fall+nobody 4 2 16 3 18 -3
fall+noise 6 -5 7 5 9 -6 14 4 16 -2 17 -5 18 14
fall+not-leave 5 9 14 -3
fall+not-rise 4 9
fall+not-stop 6 -5 7 6
fall+open 0 -2 6 12 7 3 9 -4 16 -9 17 -4 18 9
fall+paper 4 -2 6 2 9 -4 16 7 18 5
fall+past 4 -3 12 4 14 13 18 -12
fall+person 1 -2 3 -3 4 19 5 -2 6 -3 7 -3 8 -2 9 -2 10 4 11 2 14 10 15 -3 16 -7 17 -2 18 -4
fall+piece 0 5 6 15 14 -11 16 -2
fall+pipe 0 29 6 -8 7 23 9 -6 10 -2 11 -2 14 -12 16 -2 18 -13
fall+railing 6 20 14 -12
fall+room 1 3 6 -14 9 -3 14 21 16 -2 18 -2
fall+routine 4 -3 9 -2 12 5 14 5 16 5 18 -2
fall+safety 16 4 18 -2
fall+sewage 7 -3 9 9 14 -3
fall+smoke 1 7 16 -3 18 -2
fall+socket 2 6 10 -4
fall+soon 6 9 10 5 14 -3 18 -3
fall+squeak 7 -2 9 5 14 3 18 -4
fall+street 0 4 6 -5 9 -2 10 -2 14 27 16 -8 18 -7
fall+supposed 4 -9 10 2 11 6 14 -5 18 10
fall+surface 6 2 14 14 16 -2 18 -6
fall+threat 14 3
fall+tobacco 1 7 14 -2 16 -2
fall+tree 6 22 10 3 14 -3 16 -7 18 -6
fall+vehicle 4 5 6 5 7 -2 8 -2 11 3 14 8 15 -2 16 -2 18 -9
fall+wall 2 2 6 25 7 5 10 -3 14 -10 16 -3 18 -8
fall+water 4 -2 6 -5 7 -3 9 4 16 3 18 8
fall+way 1 -2 6 14 8 -2 9 -3 10 4 14 -4 16 -5 18 3
fall+we 0 -3 4 -3 5 -2 6 -10 7 14 9 -2 10 7 14 5 16 -2
fall+wire 2 5 10 -4
fall+work 6 -4 9 7
fire+flood 1 -9 7 -5 9 -2 11 3 14 4 18 14
fire+flow 1 4 9 4 18 -3
fire+gas 1 -10 11 -2 13 14 18 -2
fire+heater 0 2 1 -2 11 8 18 -7
fire+hedge 1 5
fire+help 1 -11 13 9 14 2 18 3
fire+hold 1 -4 14 6
fire+ill 0 2 1 -2
fire+injured 14 6 18 -4
fire+key 1 -7 15 15 18 -5
fire+lamp 1 -8 11 5 18 7
fire+lift 1 11 5 -2 12 -4 18 -2
fire+lit 1 -5 10 6
fire+little 1 -8 10 6 18 8
fire+lock 1 -4 10 -6 14 6 18 5
fire+loose 1 -2 14 9 17 -2 18 -3
fire+lying 1 -2 14 5 18 -3
fire+much 1 12
fire+news 1 6 18 -5
fire+nobody 1 -10 16 12
fire+noise 1 -4 17 -5 18 11
fire+not-close 8 3
fire+not-stop 0 2
fire+open 1 2 15 6 18 -4
fire+paper 1 -15 7 -3 9 -2 10 8 11 4 14 4 18 6
fire+past 1 -13 4 -2 14 19 15 3 16 -2
fire+person 1 16 13 2 14 3 16 -5 17 -4 18 -4
fire+railing 10 -6 18 6
fire+room 1 5 10 -6 18 3
fire+routine 1 -17 9 2 10 -3 11 3 16 4 17 2 18 15
fire+smoke 1 7
fire+soon 1 2
fire+street 1 5 14 6 15 -2 18 -5
fire+supposed 1 2 15 2
fire+vehicle 1 8 14 -6 18 2
fire+wall 1 -3 4 -2 14 16 16 -2 18 -7
fire+water 1 4 18 -2
fire+way 1 6 10 3 14 8 15 -2 16 -2 18 -5
fire+we 1 -5 10 -7 13 3 14 6 15 2 17 -7 18 10
fitting+flood 7 -2 9 -4 14 10 18 -2
fitting+floor 6 19 9 3 14 -10 16 -3 18 -2
fitting+flow 7 7 9 -3 14 7 18 -2
fitting+gas 0 3 14 4 18 -6
fitting+gush 7 -3 9 7 14 -3
fitting+heater 11 6 14 -2 18 -2
fitting+hedge 14 2 16 9 18 -5
fitting+hot 1 11 2 -4 10 -4
fitting+injured 4 -3 14 3
fitting+key 14 -2 15 7
fitting+lamp 1 7 2 -2 10 -3
fitting+leak 7 -3 9 6 14 3
fitting+lift 12 -3 16 6
fitting+little 6 -6 7 -4 9 6 14 12
fitting+lock 8 -4 14 -19 15 36 18 -4
fitting+loose 2 2 6 -3 9 -2 10 -3 14 20 15 -2 16 -2 18 -4
fitting+masonry 6 7
fitting+meter 2 -3 14 8 18 -3
fitting+news 14 7 15 -2 18 -3
fitting+noise 14 -5 17 16 18 -2
fitting+not-close 6 -2 8 -4 14 25 18 -5
fitting+not-leave 5 13 14 -5
fitting+open 0 5 11 9 14 2 16 -4 18 -5
fitting+paper 14 4 18 -3
fitting+past 7 -2 9 -3 14 9 18 -2
fitting+person 1 24 3 -3 4 18 5 10 6 -2 8 -3 9 -2 10 -2 11 -2 13 -2 14 -10 15 -3 16 -6 18 -13
fitting+piece 10 -2 14 15 16 -2 18 -2
fitting+pipe 7 6 9 -2 14 -2
fitting+room 2 -7 5 27 8 -4 9 -2 11 -2 14 8 16 -2 18 -8
fitting+routine 7 -2 9 -3 14 25 15 -2 18 -13
fitting+safety 14 7 15 -2 18 -3
fitting+shock 2 8 14 -5
fitting+smoke 1 8 14 -2 16 -3
fitting+soon 6 11 14 -7
fitting+spark 1 7 10 -3 14 -2
fitting+squeak 5 7 14 -6
fitting+street 7 -5 9 11 18 -3
fitting+stuck 2 -7 5 -2 9 -2 10 -2 14 36 15 -2 16 -2 18 -11
fitting+surface 2 -4 9 -2 14 22 18 -6
fitting+threat 14 5 18 -4
fitting+tree 14 -4 16 18 18 -6
fitting+vehicle 7 -5 9 7
fitting+wall 2 7 6 3 10 -2 14 -6
fitting+water 2 -4 7 4 9 2 14 3
fitting+way 0 5 1 -2 6 7 7 3 9 -3 10 -3 14 10 15 -2 16 -4 18 -3
fitting+we 0 4 2 -4 5 2 7 -4 9 6 11 6 14 5 15 -2 16 -2 18 -5
fitting+wet 7 -4 9 9 14 -2
fitting+wire 2 -9 14 14
flood+flow 7 4 9 -3
flood+gas 14 -3 18 7
flood+heater 11 3 18 -2
flood+hedge 7 -8 9 16 16 -4 18 -2
flood+help 7 10 14 -3 18 -5
flood+inside 7 3
flood+little 11 3 18 -2
flood+loose 14 5 18 -3
flood+lying 14 6 18 -3
flood+much 2 5 7 9 9 -7 16 5 18 -6
flood+noise 9 3
flood+not-stop 7 11 9 -3
flood+paper 1 -3 7 4 9 -6 11 3 14 4 16 7 18 -6
flood+past 7 -7 8 -2 9 -10 14 12 16 -4 18 19
flood+person 7 11 9 -6 14 9 18 -6
flood+pipe 7 13 9 -9
flood+rain 7 -6 9 9
flood+room 2 -2 7 8 8 -2 9 5 13 -2 14 2 16 -2 18 2
flood+routine 7 -5 16 13 18 -5
flood+sewage 7 4 9 -3
flood+socket 2 12 7 -4 10 -2 18 -2
flood+street 2 -2 7 -24 9 44 14 -4 16 -4 18 -4
flood+supposed 7 -2 9 16 14 -2 16 -7 18 -2
flood+surface 7 -3 14 12 18 -3
flood+water 7 4 9 -3 16 2 18 -2
flood+way 7 22 9 9 14 -2 16 -17 18 -3
flood+we 7 18 9 -4 16 4 18 -10
flood+weapon 14 5
flood+work 7 4 9 -3
floor+flow 7 7 9 -3
floor+gas 14 6 18 -4
floor+gush 7 7 9 -6
floor+injured 14 -6 16 6
floor+lamp 10 -3 12 6
floor+leak 7 -5 9 9 14 -2
floor+lift 5 6 10 -6 12 17 14 -2 16 -2 18 -6
floor+little 0 -2 7 -4 9 9 12 7 14 4 18 -6
floor+loose 1 4 6 -8 14 8 18 -2
floor+lying 4 2 14 -2 16 2
floor+masonry 14 10 16 -6
floor+much 6 -7 7 22 9 -14 10 -2 12 3 16 2
floor+not-close 7 3 9 -5 14 -3 16 -3 18 15
floor+not-move 5 16 12 -10 18 -2
floor+not-open 7 5 9 -5
floor+not-stop 6 -5 7 6
floor+not-work 4 22 10 -2 14 -2 16 -3 17 -2 18 -6
floor+open 7 -2 9 2 16 11
floor+paper 9 3
floor+past 12 4 14 -6 16 6 18 -2
floor+person 3 -4 4 17 5 -2 7 -2 9 -2 10 -2 12 4 14 -4 15 -2 16 -2 17 21 18 -15
floor+room 7 3 9 -4 10 -3 14 3 16 -3 18 15
floor+routine 5 -2 12 9 18 -5
floor+safety 14 2
floor+sewage 9 -8 16 14
floor+smell 0 -2 7 -2 8 -2 14 -5 16 -4 18 22
floor+smoke 1 5 6 -2 16 -3
floor+soon 6 8 7 -2 14 -5 16 2
floor+squeak 6 -2 7 -2 9 -2 10 -3 12 -2 14 42 15 -2 16 -4 17 -3 18 -12
floor+surface 14 -8 16 9
floor+tree 7 -6 10 -4 12 5 16 6
floor+wall 6 -5 7 6
floor+water 7 4 9 4 16 5 18 -2
floor+way 6 -3 7 -10 9 -2 14 3 16 17
floor+we 5 6 6 -2 14 -4 15 20 16 -2 17 -3 18 -10
floor+wet 7 3 9 10 14 -4 16 5 18 -2
floor+work 9 2
flow+gas 7 5 9 -5
flow+gush 9 2
flow+heater 0 7 7 2 9 -4 11 9 17 -3 18 -6
flow+hot 7 -10 9 11
flow+ill 0 5 11 -3 17 -2
flow+injured 4 11 11 5 18 -6
flow+inside 9 23 14 -3 18 -7
flow+key 2 7 15 -5
flow+lamp 1 5 2 12 7 -5 9 -2 10 -7
flow+leak 7 3 11 -3
flow+leave 7 8 9 -8
flow+lift 12 -2 13 6 16 -2
flow+little 3 2 6 -4 7 -9 9 3 14 2 18 10
flow+loose 6 -3 14 3
flow+lying 9 4 16 -6 17 5
flow+masonry 6 -8 14 8
flow+much 7 3 16 -4 17 6
flow+nobody 9 8 18 -2
flow+noise 0 5 7 -4 9 -4 11 -3 17 7
flow+not-close 7 8 9 -7
flow+open 6 3 7 10 9 -11 14 -4 16 3 17 3 18 -3
flow+paper 7 -3 9 4
flow+person 3 9 4 2 7 -15 9 7 12 -2 13 4 14 -2 16 -6 17 17 18 -8
flow+pipe 7 10 9 -5
flow+rain 7 4 9 11 16 -7
flow+room 7 11 9 -7
flow+routine 9 4 18 -2
flow+sewage 7 8 9 -3
flow+smoke 1 14 2 -8 13 -5
flow+socket 2 8
flow+soon 7 5 16 -5
flow+spark 2 7 15 -5
flow+street 6 4 9 5 14 -4 16 -4
flow+stuck 7 -2 9 3
flow+supposed 0 8 7 2 11 -4 17 -3
flow+surface 14 9 18 -2
flow+tobacco 16 6 18 -5
flow+tree 6 6 14 -6
flow+vehicle 9 3
flow+wall 4 -2 7 6 9 -2
flow+water 0 2 2 9 4 -2 7 28 9 -12 10 -4 11 -4 14 -3 16 -2 17 -2 18 -3
flow+way 7 14 9 -17 11 -2 14 -2 16 -3 17 21
flow+we 0 4 4 -2 6 -3 7 -2 11 -3 16 4 17 -2 18 5
flow+weapon 3 11 18 -6
flow+wet 7 6 9 -5
gas+gush 0 16 7 -2 18 -11
gas+heater 0 -14 9 6 11 6 18 10
gas+help 0 -10 1 -2 11 16 18 -3
gas+hiss 0 4 18 -2
gas+hot 2 -2 11 6 13 -3
gas+ice 13 6
gas+intruder 15 6 18 -6
gas+key 11 10 15 -4 18 -2
gas+lamp 13 10 18 -5
gas+leak 0 23 3 -3 9 -2 13 -11 18 -2
gas+lift 12 5 18 -4
gas+little 14 6 18 -4
gas+loose 14 5 18 -3
gas+lying 0 6 7 -6 16 9 18 -7
gas+masonry 0 -3 6 -3 14 -2 16 6 17 6 18 -4
gas+meter 0 -8 10 5 11 -2 13 7 15 -2 16 5 18 4
gas+move 0 6 14 -6
gas+much 0 10 7 3 9 -2 13 -6 16 -3
gas+news 0 2 3 -3 17 6
gas+noWater 0 -3 9 10 11 -3 18 -3
gas+noise 0 12 17 -4 18 -4
gas+not-close 8 -3 14 3
gas+not-leave 5 2
gas+not-stop 0 15 9 -2 13 -4 18 -3
gas+not-work 0 -3 11 5 13 2 18 -2
gas+open 0 8 9 -3 14 -5 18 3
gas+paper 0 -8 7 -2 9 -2 10 10 13 7 14 5 16 -2 17 -2
gas+past 9 -4 10 6 14 -5 17 6
gas+person 0 16 1 -2 2 -2 3 -3 9 -4 11 6 12 3 13 5 14 -4 16 3 18 -15
gas+piece 0 3 6 -3 14 -6 16 6
gas+pipe 0 19 2 -2 7 3 9 -8 13 -4 14 -5 16 -2 18 7
gas+power 0 -3 2 -3 10 7 11 10 13 -5 18 -4
gas+railing 14 4 18 -3
gas+room 0 -20 8 -2 9 6 11 -4 13 -3 14 3 15 4 16 -2 17 3 18 21
gas+routine 3 -2 10 3 12 4 13 -5 14 2 18 3
gas+safety 16 -3 18 6
gas+sewage 7 -2 9 6 14 -2
gas+smell 0 21 7 -4 11 -2 13 2 16 -6 18 -3
gas+socket 10 2
gas+spark 2 -8 13 8
gas+squeak 7 -2 9 6 14 -2
gas+stop 14 6 16 3 18 -2
gas+street 0 7 3 -2 9 -2 10 -3 13 4 15 3 16 -3 17 5 18 -2
gas+surface 14 5 17 6 18 -10
gas+threat 14 4 18 -4
gas+tobacco 16 2
gas+tree 16 2
gas+vehicle 7 -3 9 7 14 -4 15 5 16 -2 18 -2
gas+wall 14 3 16 21 18 -12
gas+water 2 -2 7 5 9 -5 10 4 11 6 13 -3 18 -4
gas+way 0 6 6 -4 7 -4 14 -2 18 3
gas+we 0 3 1 -3 3 -2 6 -3 11 4 16 4
gas+work 0 -13 3 -2 10 -2 13 11 14 -3 17 6 18 8
gush+heater 7 8 9 -5
gush+hold 7 2
gush+hot 7 -3 9 3
gush+leak 7 7 9 -7
gush+move 7 4
gush+much 7 15 9 -11
gush+nobody 7 2
gush+not-close 7 12 9 -9
gush+open 7 -4 9 4
gush+person 7 15 9 -6 18 -3
gush+pipe 7 18 9 -5 14 -2
gush+power 10 6 18 -5
gush+rain 7 -5 9 6
gush+room 7 30 9 -3 18 -11
gush+routine 7 -3 9 3 10 6 18 -5
gush+street 7 5 9 2 14 -4
gush+vehicle 7 -8 9 12 14 -3
gush+wall 7 7
gush+water 0 3 4 -2 7 2 9 -10 10 2 14 -2 18 13
gush+way 7 20 9 -4 16 -2 18 -2
gush+we 7 6 9 2 18 -2
gush+wet 7 11 9 -7
heater+help 0 -2 7 2 11 4
heater+hiss 11 13 18 -3
heater+hot 3 -4 11 22 14 -2 18 -5
heater+ill 0 23 1 -2 11 -8 14 -2
heater+injured 11 16 18 -7
heater+intruder 15 6 18 -6
heater+key 11 16 15 -6 18 -4
heater+lamp 11 5 18 -5
heater+leak 7 4 9 -7 11 13 18 -3
heater+lifeless 0 17 4 -14 11 -3
heater+lift 5 -2 11 8 12 -3 18 -2
heater+little 7 -4 9 -4 11 20 18 -3
heater+loose 11 11 14 -3
heater+monoxide 0 6
heater+much 0 -4 7 6 11 6 14 -2
heater+noWater 0 -3 9 10 11 -3 18 -3
heater+nobody 11 -2 16 8 18 -3
heater+noise 0 5 11 16 17 -9 18 -7
heater+not-stop 11 7 18 -2
heater+not-work 0 -8 7 -5 9 9 10 -3 11 17 18 -2
heater+open 0 3 11 8 14 -3 18 -3
heater+paper 11 12 18 -8
heater+person 0 8 3 -3 4 -11 11 14 16 4 18 -7
heater+piece 3 -3 11 4
heater+pipe 2 -5 7 10 9 -9 11 15 18 -2
heater+power 11 2
heater+room 0 13 9 5 11 -19 15 5 18 6
heater+routine 7 5 9 -2 10 -2 11 25 14 -3 18 -15
heater+shock 2 3 11 -3
heater+smell 0 4 11 13 16 -14
heater+soon 7 -4 11 6
heater+spark 2 -8 11 9
heater+street 0 6 14 -2 15 6 18 -6
heater+stuck 11 7 18 -2
heater+sulphur 0 3
heater+supposed 0 10 1 -2 7 -4 11 2 17 -2
heater+threat 11 9 18 -7
heater+tree 0 -6 7 -4 11 5 16 7
heater+vehicle 15 6 18 -6
heater+water 0 4 7 10 9 2 11 -4 16 -6 17 -2
heater+way 7 6 9 -4 11 -2
heater+we 0 20 4 -9 5 -2 11 11 12 -3 14 -3 16 3 18 -10
heater+wet 7 12 9 -2 11 -5 16 -5
heater+work 0 5 11 -2
hedge+injured 4 -7 16 11 18 -3
hedge+lamp 10 -10 14 27 16 -10 18 -4
hedge+loose 6 -2 9 -2 10 -3 14 -8 16 25 18 -4
hedge+meter 16 2
hedge+much 6 5 10 8 16 -9 18 -2
hedge+open 9 -2 16 13 18 -6
hedge+paper 16 2
hedge+person 4 -4 14 -2 16 15 18 -3
hedge+smell 16 6 18 -2
hedge+street 6 18 9 -3 10 -3 14 -12 16 24 18 -12
hedge+tree 6 -4 9 -2 10 -2 14 8 16 9 18 2
hedge+way 4 -3 6 -14 9 -2 10 4 14 -7 16 22 18 9
hedge+we 6 3 14 -4 16 2
help+hotWater 9 7 18 -5
help+ill 0 4 11 -3
help+inside 4 -5 5 6
help+intruder 0 -4 14 6
help+key 15 5 18 -3
help+lamp 1 6 10 19 13 -2 14 -4 16 -2 18 -6
help+leak 7 2 9 -4 11 5
help+lift 4 -8 5 22 10 -3 12 -3 14 -2 18 -2
help+little 7 -3 9 4 11 4 18 -2
help+lock 8 2 17 -2
help+loose 6 10 14 -2 16 -5
help+lying 4 -4 14 11 16 -2
help+masonry 4 -3 6 5 14 -3 16 11 18 -3
help+meter 0 -2 9 6 14 -4 18 3
help+much 1 -2 3 -2 4 5 5 -2 7 -2 8 7 9 3 10 4 13 -3 14 -2 16 -5 17 -2 18 5
help+noWater 7 -3 9 13 18 -2
help+nobody 1 2 5 -3 10 -2 12 3 18 5
help+not-breathe 4 3
help+not-move 5 6 12 -5
help+not-open 1 2 5 5 12 -6 15 4 18 -4
help+not-work 0 -4 4 -3 9 -3 10 3 11 4 12 2 18 6
help+open 0 -2 3 2 6 -2 14 8 16 -6 17 -2
help+past 1 -8 10 6 12 5 16 -2 18 4
help+person 0 -8 1 -2 3 14 4 8 5 2 9 3 10 -2 11 2 12 -2 14 -3 17 -5 18 -6
help+pipe 0 -2 7 13 11 -9 14 8 18 -4
help+power 2 -2 11 6 13 -3
help+ringing 1 -2 3 5 4 19 5 -2 10 -2 15 2 17 -3 18 -9
help+room 0 -2 3 -3 4 7 5 -3 7 3 9 3 10 -3 11 33 14 -6 18 -21
help+routine 0 -2 7 6 9 3 10 -2 11 -7 14 -5 18 10
help+sewage 7 6 9 -5
help+smell 0 4 1 5 11 -2 18 -3
help+socket 10 15 16 -2 18 -6
help+squeak 6 10 14 -2 18 -4
help+stop 9 2
help+street 0 -5 6 -3 8 7 9 -3 11 -2 14 36 15 -2 16 -6 17 -2 18 -14
help+stuck 11 -5 14 4 18 5
help+supposed 7 -3 9 4 11 4 18 -3
help+surface 14 16 16 -2 18 -6
help+tree 4 -2 6 5 7 -6 9 -9 14 -3 16 -2 18 21
help+vehicle 0 -4 7 -2 9 2 14 6
help+wall 3 8 4 7 9 -4 17 -5
help+water 2 -2 4 7 7 -7 9 -6 11 3 13 -2 18 15
help+way 4 -5 14 -3 16 18 18 -5
help+we 0 -5 3 7 4 5 5 2 9 4 11 2 12 -2 13 3 14 3 18 -10
help+work 9 9 10 -3 12 10 14 -3 18 -7
hiss+ill 0 9 14 -2 18 -2
hiss+meter 0 16 18 -8
hiss+pipe 0 24 9 -3 11 -2 14 -4 18 -6
hiss+smell 0 21 13 -2 18 -8
hiss+soon 0 4 18 -3
hiss+supposed 0 4 18 -3
hiss+water 0 10 9 -2 13 -5
hiss+we 0 4 18 -3
hold+hot 2 2
hold+key 15 6 18 -6
hold+lock 1 -6 14 9
hold+person 6 7 16 -4 18 9
hold+routine 14 -2 15 6 18 5
hold+street 1 -4 6 15 7 2 18 -4
hold+water 6 7 7 4 9 -2 18 -5
hold+way 6 -2 16 -4 18 16
hold+we 1 -6 6 2 7 2 9 -2 14 6 15 3 18 2
hot+lamp 1 5 9 -2 10 16 11 -3 14 -2 18 -7
hot+little 7 -6 9 6
hot+lock 13 5 18 -2
hot+loose 9 7 16 -2
hot+masonry 2 2
hot+much 7 -6 9 6
hot+noise 1 6 2 -6
hot+open 7 -3 9 3
hot+person 2 -2 3 -3 11 13 13 -5
hot+piece 3 -3 11 4
hot+pipe 2 -3 11 10 13 -5 14 -2
hot+power 2 -2 11 7 13 -4
hot+railing 13 5 18 -2
hot+rain 7 -3 9 3
hot+room 1 22 10 -2 14 -8 18 -4
hot+safety 9 3
hot+smell 1 3 2 2 10 -3
hot+socket 2 12 10 -7
hot+soon 7 -3 9 3
hot+spark 1 14 2 -7 10 -4
hot+squeak 2 3 10 -2
hot+tree 9 -5 18 7
hot+wall 1 16 14 -7 18 -3
hot+water 7 -6 9 9 14 -2
hot+way 1 8 16 -5
hot+we 1 10 7 -2 9 5 16 -7 18 -2
hot+weapon 3 -3 11 4
hot+wet 7 -3 9 3
hot+work 9 7 16 -2
hotWater+little 9 -6 11 9
hotWater+much 9 7 11 -2
hotWater+paper 8 -2 14 3 18 5
hotWater+past 9 15 14 -2 18 -10
hotWater+pipe 7 5 9 2 14 -4 18 -2
hotWater+room 9 26 11 -11 18 -5
hotWater+street 7 3
hotWater+we 9 27 11 -4 14 -2 18 -16
ice+much 6 11
ice+noise 6 2
ice+paper 13 10 18 -2
ice+person 6 5 17 -2 18 -2
ice+way 6 13 14 -2 16 -3
ice+work 6 5 17 -2 18 -2
ill+loose 10 -2 14 9 18 -4
ill+monoxide 0 9 14 -2
ill+move 10 -2 14 5 18 2
ill+much 11 -4 14 6 16 4 18 -3
ill+noise 0 8 11 -4 18 -2
ill+open 0 4
ill+person 1 -3 11 4
ill+pipe 0 9 14 -2 18 -2
ill+rise 0 2
ill+routine 14 3 18 2
ill+smell 0 -7 16 7
ill+street 0 5 10 -2 14 5 18 -4
ill+stuck 0 6
ill+supposed 0 11 1 -2 11 -5 17 -3
ill+water 0 5 11 -3 17 -2
ill+we 0 7 10 -2 11 -6 14 5 16 4 18 -2
ill+work 0 4
injured+loose 6 -4 16 5
injured+lying 4 25 14 -9 16 -4 18 -5
injured+masonry 4 11 6 -4 14 6 16 -2 18 -4
injured+much 4 15 14 3 16 -2 18 -5
injured+news 4 8 14 -2 18 -5
injured+nobody 4 6 18 -4
injured+not-move 14 4 18 -3
injured+paper 4 -8 14 -4 15 7 18 8
injured+past 14 -4 16 9 18 -3
injured+person 4 -9 14 11 15 2 16 -2 18 5
injured+street 4 15 16 -6
injured+supposed 4 -12 6 -6 14 21 18 2
injured+surface 14 -8 16 9
injured+vehicle 4 6 16 -4 18 2
injured+wall 14 5 18 -4
injured+way 6 -4 14 -6 16 14 18 2
injured+we 4 -11 14 7 18 9
inside+lift 4 -3 5 9
inside+loose 5 28 6 -3 9 -2 14 -4 16 -2 18 -9
inside+noWater 9 8 18 -3
inside+nobody 5 -17 12 17
inside+noise 17 7 18 -4
inside+not-hold 12 6
inside+not-open 5 8 13 3 16 -2 18 -6
inside+not-work 4 -2 5 19 12 -8 16 -2 18 -6
inside+open 5 -3 6 -3 7 2 8 6 14 -3 16 -3 18 7
inside+person 4 -2 5 12 12 -10
inside+room 5 2 12 -2
inside+routine 12 6
inside+stuck 12 9 13 3 18 -9
inside+way 1 10 5 -8 7 3 9 -2 10 -2 14 7 18 -5
inside+we 5 29 6 -2 7 2 9 -3 12 -8 14 2 15 -2 16 -3 18 -7
intruder+leave 8 -4 14 7
intruder+lock 8 -6 14 3 15 -14 18 23
intruder+much 15 6 18 -5
intruder+noise 8 12 14 -5 17 -4
intruder+not-close 3 -2 8 24 14 -13 17 -4
intruder+not-hold 8 8 14 -2
intruder+not-work 8 7 14 -2
intruder+past 0 -5 15 -7 18 18
intruder+person 8 2
intruder+room 15 9 18 -8
intruder+street 0 -4 9 -2 10 -2 14 10 15 -3 16 -2 18 10
intruder+stuck 8 2
intruder+supposed 14 -3 18 5
intruder+surface 8 -2 14 4
intruder+vehicle 0 -4 8 -3 10 -2 14 -4 15 32 16 -5 18 -3
intruder+way 3 2 8 5 14 4 17 -4
intruder+we 8 2 14 -3 17 -2 18 5
intruder+weapon 3 6 14 -2
key+much 13 6 15 2 18 -3
key+news 2 5 15 4 18 -3
key+nobody 1 3 15 2 18 -4
key+not-close 13 6 15 -2
key+not-leave 15 4 18 -4
key+not-open 5 -2 14 -2 15 19 18 -7
key+not-work 10 -3 15 25 18 -9
key+open 1 -7 8 19 14 -4 15 -3 18 -2
key+paper 15 6 18 -5
key+past 4 -8 15 12 18 -2
key+person 1 -6 4 -7 5 -2 12 -2 13 4 14 -3 15 10 16 -2 17 -2 18 16
key+room 10 -2 15 19 18 -8
key+routine 4 -6 15 21 18 -12
key+shock 2 3 15 -2
key+smoke 1 -3 15 -4 18 10
key+spark 2 6 15 4 18 -5
key+squeak 10 33 14 -4 15 -17 18 -3
key+street 4 -8 14 -2 15 15 18 -2
key+stuck 15 2 18 2
key+supposed 15 8 18 -8
key+threat 15 4 18 -3
key+trapped 5 7 15 -6
key+vehicle 15 17 18 -10
key+water 15 8 18 -7
key+way 15 2 18 -2
key+we 1 -3 5 5 14 -3 15 17 18 -11
key+work 15 6 18 -6
lamp+leak 2 13 7 -7 10 -2
lamp+lift 5 -8 10 8 12 13 15 -2 18 -4
lamp+lit 1 -6 10 25 18 -8
lamp+little 1 -5 10 6
lamp+loose 6 5 10 -2
lamp+masonry 10 12 14 -5 16 -2
lamp+much 10 17 12 3 13 -2 14 -4 16 -2 18 -4
lamp+news 10 5 18 -2
lamp+noise 1 5 10 -4
lamp+not-leave 10 -2 16 -2 18 5
lamp+not-move 5 10 12 -8
lamp+not-open 5 -2 10 6 18 -2
lamp+not-work 9 -2 10 25 13 -2 14 -2 15 -3 16 -2 18 -6
lamp+open 1 6 18 -3
lamp+paper 1 -3 2 -5 10 12 18 -3
lamp+past 10 12 18 -3
lamp+person 5 -5 6 -4 10 9 12 10 13 8 14 -2 16 -3 18 -8
lamp+pipe 9 -3 10 23 14 -2 18 -7
lamp+power 2 -3 10 4
lamp+rain 2 13 7 -7 10 -2
lamp+ringing 10 9 18 -3
lamp+room 2 4 10 7 14 -3
lamp+routine 1 -6 10 2 11 4 12 2 18 4
lamp+safety 10 2 18 -2
lamp+smell 0 2 2 3 10 -4
lamp+smoke 1 9 2 -6 10 -2
lamp+soon 6 -5 10 6
lamp+spark 2 7 10 -5
lamp+squeak 2 -7 10 8
lamp+street 2 5 9 -2 10 25 13 4 14 -10 16 -2 18 -10
lamp+stuck 5 -12 10 2 12 12
lamp+supposed 2 27 10 -12 18 -8
lamp+touch 2 7 10 -7
lamp+tree 10 -12 12 4 13 -2 14 18 16 8 18 -9
lamp+vehicle 10 17 15 -2 16 -2 18 -7
lamp+wall 6 8 10 -3 14 -2
lamp+water 1 -5 2 18 7 -5 9 -2 10 -2
lamp+way 1 -3 3 -2 6 -4 10 37 14 -4 16 -5 18 -5
lamp+we 2 -6 5 -2 6 -3 10 6 11 2 14 -3 16 16 18 -6
lamp+weapon 10 8 18 -3
lamp+wire 2 10 10 -9
lamp+work 10 8 14 -2 18 -2
leak+lift 9 3 12 -2
leak+little 6 -2 7 -9 9 10 10 -2 11 6 13 2 14 8 18 -4
leak+much 7 11 9 -5 11 -3
leak+news 0 4 3 -2
leak+person 0 6 3 -7 9 10 17 -2 18 -3
leak+pipe 0 4 3 -6 7 -2 9 29 11 -2 13 -3 14 -3 17 -2 18 -7
leak+rain 2 15 6 -2 9 -5 10 -3
leak+room 7 16 11 -2 14 -6 18 -2
leak+routine 0 7 3 -3 18 -2
leak+soon 7 -4 11 6
leak+stuck 3 -3 7 6 9 6 11 2 14 -4 18 -2
leak+supposed 7 -4 11 6
leak+surface 9 -2 14 7
leak+tree 7 -4 11 6
leak+water 7 -2 9 -4 11 3 13 11
leak+way 7 6 9 -4 11 -2
leak+we 0 3 7 -4 9 5 11 2 18 -3
leak+wet 7 3 9 4 11 -2 14 -3
leak+work 9 2
leave+lift 5 10 18 -4
leave+not-leave 10 7 18 -4
leave+paper 0 -3 14 -2 18 6
leave+person 5 -5 12 6
leave+pipe 0 -3 14 -2 18 6
leave+smoke 1 3 16 -2
leave+socket 5 -2 10 18 16 -2 18 -8
leave+supposed 10 7 18 -4
leave+vehicle 5 -2 7 -6 9 8 10 4 15 -3 16 -2 18 7
leave+wall 2 4
leave+water 7 9 9 -9
leave+way 1 2 10 7 16 -2 18 -5
leave+we 5 30 10 -2 12 -4 18 -14
leave+wet 7 8 9 -8
leave+wire 2 7 10 -2
lifeless+lift 3 -6 4 11 12 -2
lifeless+lying 4 10 16 -9
lifeless+person 0 12 1 -2 3 -6 4 14 11 -3 12 -2 16 -2 18 -4
lifeless+room 4 2
lifeless+threat 3 -6 4 8
lifeless+way 1 -2 4 13 16 -6
lifeless+we 0 11 4 -2 11 -2 18 -2
lift+little 12 12 14 -3
lift+loose 12 8
lift+masonry 12 8 16 -6
lift+move 4 -3 5 -2 12 5 16 6 18 -2
lift+much 5 5 9 -2 10 -4 12 10 18 -4
lift+news 5 8 12 -7
lift+nobody 5 -9 12 25 14 -2 18 -6
lift+noise 12 19 17 -11 18 -2
lift+not-close 5 -4 8 -7 12 21 14 -6
lift+not-hold 12 11 18 -2
lift+not-leave 5 3 12 3
lift+not-move 5 9 9 -2 10 -2 12 12 14 -2 16 -2 18 -7
lift+not-open 5 10 12 -9
lift+not-work 4 -2 5 -2 9 -2 10 -3 12 29 14 -2 15 -2 16 -2 18 -6
lift+open 5 -2 12 9 16 6 18 -8
lift+paper 5 -5 12 11 18 -3
lift+past 5 7 12 5 14 -2 16 -2 18 -3
lift+person 0 -2 1 -2 2 -2 3 -3 4 -4 5 13 10 -4 11 -2 12 6 14 -3 16 7 17 -4 18 3
lift+pipe 12 6 18 -4
lift+railing 12 9 18 -7
lift+ringing 5 19 12 -7 16 -3 18 -6
lift+room 12 13 18 -6
lift+routine 5 -2 12 30 14 -2 15 4 16 -6 18 -18
lift+safety 12 5
lift+smell 0 -3 5 -4 12 -11 16 28 18 -4
lift+smoke 1 8 12 -4
lift+spark 2 11 5 -2 12 -3
lift+squeak 5 -2 9 -2 10 -2 12 32 14 -9 17 -2 18 -5
lift+stop 5 -6 9 3 12 4
lift+street 12 3 16 5 18 -5
lift+stuck 5 15 18 -5
lift+supposed 12 8 18 -4
lift+threat 3 -4 4 6
lift+tobacco 4 -4 5 -2 12 -5 16 15
lift+trapped 5 7 12 -3 18 2
lift+tree 10 -4 12 10 18 -3
lift+vehicle 4 -3 16 7
lift+wall 12 8 16 -6
lift+water 9 2
lift+way 5 -8 12 11 14 6 16 2 18 -4
lift+we 2 4 3 6 5 27 9 -2 10 -4 12 -12 15 -2 16 -4 18 -6
lift+work 10 -3 12 11
lit+little 1 -5 10 6
lit+open 10 6 18 -5
lit+routine 1 -5 10 7
lit+safety 10 2 18 -2
lit+we 10 8 18 -6
little+lock 8 -2 9 -3 10 -3 11 -3 14 -6 15 44 16 -2 17 -2 18 -15
little+loose 6 -6 14 17 17 -2 18 -2
little+masonry 6 -12 14 13
little+much 3 2 7 -3 9 2
little+news 6 8 18 -4
little+noise 1 -3 18 6
little+open 6 6 14 -7
little+paper 7 -3 9 4 11 3 18 -3
little+past 7 -2 9 4
little+person 1 -5 6 -13 11 -2 14 22 15 7 16 -2 17 -5
little+pipe 7 -2 9 7 11 7 14 -2 18 -4
little+railing 6 -7 14 9
little+rain 6 -2 7 -3 9 -4 14 16
little+room 6 -5 7 -5 9 5 14 14 18 -4
little+routine 1 -9 10 6 14 -2 17 8
little+socket 9 -2 10 20 14 -3 15 -2 18 -4
little+soon 7 -4 11 6
little+squeak 7 -3 9 2 10 29 11 -2 14 -13 15 4 17 -2 18 -8
little+street 6 7 14 -3 17 -2
little+supposed 7 -4 9 4 11 5 18 -2
little+tree 4 -2 7 -5 11 9
little+vehicle 15 8 18 -3
little+wall 9 -3 10 -2 14 14 16 -2 18 -2
little+water 7 -13 9 12 11 5
little+we 1 -4 6 -3 7 -2 9 10 11 -4 17 -8 18 16
little+weapon 6 -5 14 6
little+wet 7 -7 9 10 10 -2 14 7 16 -2
little+work 9 3
lock+loose 6 13 14 -8 16 -2
lock+masonry 6 5 8 6 14 -5 15 7 16 -2 18 -6
lock+noise 17 6
lock+not-close 5 -2 8 19 14 -3 15 -2 17 -2
lock+not-hold 8 24 14 -2 15 -4 16 -2 18 -5
lock+not-leave 5 10 8 6 9 -2 15 -2 18 -3
lock+not-work 8 11 14 -3
lock+past 8 7
lock+person 5 5 8 5 9 -2 14 -2 15 6 18 -4
lock+power 10 3
lock+railing 10 -8 13 4 14 -4 15 -3 18 17
lock+room 5 4 8 7 14 -2 17 3 18 -3
lock+squeak 10 -2 14 -4 15 10
lock+street 1 -4 14 8 15 7 18 -7
lock+stuck 5 8 8 -4 18 -2
lock+surface 8 5 14 3 15 -2
lock+vehicle 8 -9 15 15 16 -3 18 5
lock+way 8 20 14 -2 15 -3 16 -2 18 -5
lock+we 1 -4 14 5
lock+work 18 4
loose+lying 14 6 18 -3
loose+masonry 6 -6 14 22 16 -9
loose+meter 14 5 18 -3
loose+move 2 5 6 -6 10 -2 14 16 18 -8
loose+much 6 8 9 4 14 5 16 -6 18 -7
loose+news 14 4 17 -2
loose+nobody 6 -2 12 4 14 2
loose+noise 2 -7 6 -4 10 8 14 7 17 -2
loose+not-move 7 7 14 -4
loose+open 2 7 6 -4 10 -4 14 7 16 -4
loose+paper 1 -2 6 -9 14 7 16 11 18 -5
loose+past 6 2 14 -15 16 2 18 17
loose+person 1 -2 2 2 3 -2 6 12 8 -2 10 -2 14 11 16 -2 17 -2 18 -5
loose+piece 6 -6 14 11 16 -4
loose+pipe 7 7 14 -4
loose+power 2 8 10 -6
loose+railing 6 5 14 2
loose+room 1 4 6 5 7 -3 14 9 16 -4 18 -4
loose+routine 9 -2 14 13 18 -6
loose+smell 16 6 18 -2
loose+smoke 1 8 6 -2 16 -4
loose+socket 2 -7 10 9
loose+soon 6 8 14 -3
loose+spark 2 -10 6 11
loose+squeak 14 11
loose+street 1 -2 2 2 6 23 9 -4 10 -7 14 22 15 -2 16 -12 17 -2 18 -10
loose+stuck 2 -5 10 6
loose+supposed 6 -3 14 4
loose+surface 6 -8 14 12 16 4 18 -2
loose+tobacco 6 -9 14 14 16 -5
loose+tree 6 4 9 4 14 -2 16 12 18 -6
loose+vehicle 6 2 8 -3 10 -2 14 26 15 -3 16 -4 18 -9
loose+wall 2 9 6 22 10 -5 14 -10 16 -4 18 -3
loose+water 6 -3 7 6 9 4 14 2 18 -8
loose+way 2 -2 6 19 7 -2 8 -2 9 2 10 6 15 -2 16 3 17 -2 18 -11
loose+we 1 -2 5 15 6 13 7 -2 14 6 15 -2 16 -5 17 -2 18 -17
loose+weapon 6 -5 14 6
loose+wire 2 4 10 13 14 -4
loose+work 9 11 14 -2 16 -3
lying+masonry 4 -6 14 -2 16 9
lying+meter 16 11 18 -9
lying+much 7 5 9 -4
lying+noise 16 2
lying+not-close 8 -2 14 6 16 -2
lying+not-move 4 10 16 -2
lying+not-work 4 11 16 -6
lying+open 14 6 16 -5
lying+paper 1 -2 14 5 18 -3
lying+past 14 -2 16 20 18 -13
lying+person 0 -2 1 -3 2 -2 4 11 10 -2 15 -2 16 -5 18 13
lying+pest 7 -6 16 11
lying+pipe 7 3 9 -3
lying+rain 9 6 16 -6
lying+room 4 2 16 -2
lying+smell 0 6 7 -5 14 -2 16 3
lying+socket 2 8 10 -2 16 -2
lying+street 4 23 9 2 10 -2 14 5 16 -14 18 -6
lying+tree 6 -2 14 -2 16 13 18 -4
lying+vehicle 7 6 9 -2 16 -3
lying+wall 7 -6 16 9
lying+water 2 7 7 2 9 -10 10 -2 16 7
lying+way 0 5 4 5 7 -5 9 -3 10 -2 14 2 17 3 18 -3
lying+wet 2 6 10 -2 16 -2
lying+wire 2 32 10 -4 14 -2 16 -7 18 -8
masonry+much 6 4 9 -2 14 -6 16 15 18 -4
masonry+noise 6 -5 14 3 17 -3 18 6
masonry+not-leave 8 7
masonry+not-move 6 -2 14 2 15 -2 16 -2 18 10
masonry+not-work 13 5
masonry+open 6 4 8 3 14 3 16 -4 18 -2
masonry+paper 4 -2 6 -2 14 13 16 -2 18 -4
masonry+past 8 4 14 -10 17 4 18 10
masonry+person 4 -3 6 -2 8 5 14 -5 15 -2 16 8 17 2 18 5
masonry+piece 0 -3 6 17 14 -14 16 12 18 -4
masonry+railing 6 3 14 -14 17 -3 18 17
masonry+room 6 -12 7 -2 8 5 9 -2 10 -2 14 32 16 -2 18 -8
masonry+routine 6 -2 12 7 14 -14 16 -3 17 -3 18 21
masonry+safety 14 -3 16 5
masonry+socket 2 2
masonry+soon 6 32 14 -9 18 -10
masonry+street 6 -14 14 7 15 3 16 6 18 5
masonry+supposed 6 -4 14 8 18 -2
masonry+surface 6 -4 8 5 14 -6 16 -3 17 4 18 11
masonry+tobacco 6 -7 14 11 16 -4
masonry+tree 6 -5 14 7
masonry+vehicle 14 -10 15 3 16 -3 18 16
masonry+wall 6 -2 12 7 14 3 16 -6
masonry+way 0 -2 1 -2 6 -4 9 -2 10 -2 14 20 16 13 18 -10
masonry+we 0 -3 4 -2 6 24 8 2 14 6 15 -2 16 -2 18 -15
masonry+weapon 14 -3 17 -2 18 6
masonry+wire 16 8
meter+much 8 -2 14 3 18 6
meter+open 9 -4 18 4
meter+paper 0 -4 9 -6 10 11 14 -5 18 9
meter+past 7 -6 9 -3 14 7 18 3
meter+person 9 -4 16 8
meter+pipe 7 -6 14 7
meter+power 10 20 14 -4 16 -2 18 -6
meter+room 0 -3 2 -5 9 -2 14 12
meter+routine 0 -6 9 2 14 4 18 5
meter+safety 16 -3 18 6
meter+smell 0 35 9 -2 14 -2 16 -6 18 -12
meter+soon 0 4 18 -3
meter+spark 2 12
meter+street 14 5 18 -3
meter+stuck 2 -5 14 6
meter+supposed 0 4 18 -3
meter+surface 2 -5 14 9 18 -3
meter+threat 14 4 18 -4
meter+tree 16 2
meter+vehicle 16 -3 18 6
meter+water 2 -15 7 -8 9 7 10 -4 14 7 18 20
meter+we 0 3 14 -6 18 4
monoxide+open 0 6
monoxide+ringing 0 11 1 -7
monoxide+room 0 9 18 -2
monoxide+street 0 6
monoxide+stuck 0 6
monoxide+wall 0 3
monoxide+we 0 9 14 -2
move+much 7 6 9 -3 12 5 14 5 16 -3 18 -5
move+noWater 9 4
move+open 2 7 6 -7 14 -2 16 -2 18 9
move+person 4 -2 16 6
move+pipe 0 6 14 -6
move+routine 10 -2 14 8
move+street 9 2 10 -3 14 4 16 -2 18 6
move+tobacco 4 -3 16 7
move+vehicle 7 6 9 -3 14 5 16 -3 18 -2
move+wall 2 6 6 -5 14 4
move+water 7 6 9 2 16 -3 18 -3
move+way 2 6 6 -5
move+we 6 -2 9 -3 10 -3 14 12 15 -2 16 -3 18 8
move+wet 7 4
move+wire 2 6 6 -5
much+news 7 3
much+noWater 7 -4 9 19 11 -2 14 -2 18 -5
much+nobody 12 2
much+noise 7 -2 9 -3 16 -2 17 13 18 -3
much+not-breathe 1 -2 4 10 14 -2
much+not-close 8 -2 13 5 14 -2 16 -2 17 6 18 -3
much+not-open 7 -3 9 5 15 2 18 -2
much+not-stop 6 -5 7 6
much+not-work 0 -5 7 -3 9 5 12 4 18 4
much+open 1 17 7 3 8 -2 9 -9 14 12 16 -3 17 2 18 -12
much+paper 4 -2 6 -5 7 -4 8 -3 10 -2 13 2 14 3 16 -2 17 7 18 14
much+past 9 3 10 5 12 4 14 -3 16 -3 18 2
much+person 0 -3 1 8 4 -2 7 -2 9 2 10 -2 13 2 14 -5 15 -2 16 8
much+pest 3 -2 16 6 18 -3
much+piece 6 9 14 -9
much+pipe 6 -4 7 7 9 4 14 -2 18 -3
much+railing 6 10 14 -6
much+rain 7 -6 9 15 16 -7
much+ringing 9 -2 10 -2 14 -2 15 -2 16 -2 17 33 18 -15
much+room 0 5 3 5 7 22 9 -21 11 7 13 -3 14 -3 16 -2 17 -3 18 -5
much+routine 0 6 13 -5 16 5 18 -2
much+safety 14 2 16 -2 18 5
much+sewage 7 -5 9 18 14 -3 16 -7
much+smell 0 7 9 -2 13 -5 16 16 18 -8
much+smoke 1 19 2 -2 15 -3 16 -3 18 -2
much+socket 2 7 7 -2
much+soon 7 8 9 -3 16 -4
much+squeak 6 11 7 -4 9 7 14 -16 17 12 18 -3
much+street 1 -2 4 -2 7 -4 8 3 9 7 10 -2 13 -2 14 29 16 -5 17 -2 18 -14
much+stuck 0 -4 11 4 14 4 16 -3 18 2
much+sulphur 0 4 16 -4
much+supposed 4 -5 7 -5 9 7 14 6 18 -2
much+surface 10 -2 14 2 16 14 18 -7
much+threat 3 10 17 -4 18 -2
much+trapped 13 6 18 -6
much+tree 0 -4 6 4 9 3 11 2 12 3 14 -6 16 -8 18 9
much+vehicle 1 2 7 19 9 -9 14 -3 15 3 16 6 18 -14
much+wall 6 -5 7 7 16 4
much+water 4 -4 7 9 9 6 11 -4 14 -2 18 4
much+way 1 8 2 -2 9 17 10 -2 14 -15 16 8 18 -7
much+we 3 3 4 -2 7 -7 9 8 10 -3 13 -2 14 3 15 -2 17 2 18 -2
much+weapon 3 -2 13 4 18 -2
much+wet 7 7 9 4 11 -2 14 -2 18 -2
much+wire 1 3 2 -2
much+work 7 -4 9 3 10 -2 13 6 14 -4 16 -2 18 7
news+nobody 7 2
news+noise 7 2 17 -6 18 8
news+not-work 15 7 18 -3
news+person 1 8 3 -2 4 3 16 2 18 -10
news+pipe 0 6 3 -3 7 2 10 4 18 -4
news+power 2 -2 3 -3 10 7
news+room 2 -2 3 -3 10 7
news+routine 0 4 3 -2
news+safety 18 2
news+shock 2 3 18 -2
news+spark 2 6 15 -4
news+street 14 4 17 -2
news+stuck 5 9 12 -8
news+tobacco 16 2
news+way 2 3 3 -2
news+we 14 3 17 -2
news+weapon 0 5 2 4 3 -6 10 4 14 -2 18 3
news+wire 2 3 3 -2
noWater+nobody 9 6 18 -3
noWater+not-leave 5 -2 9 11 18 -6
noWater+room 0 -3 9 10 11 -3 18 -3
noWater+street 9 7 14 -2 18 -2
noWater+surface 9 -7 13 10
noWater+vehicle 9 7 18 -3
noWater+water 7 -4 9 12
noWater+way 9 12 16 -3 18 -2
noWater+we 9 4 18 -3
nobody+not-leave 5 6 8 -4
nobody+not-move 12 7 18 -2
nobody+not-open 1 3 5 -2 7 3 15 5 18 -4
nobody+not-work 1 2 5 7 9 -3 10 -2 12 -6 15 -3 18 8
nobody+open 5 -6 12 8 14 -2
nobody+past 1 3 12 4 18 -2
nobody+person 5 8 7 2 8 -6 15 5 16 3 18 -8
nobody+ringing 1 -8 15 9
nobody+room 1 2 5 6 8 -4 15 -2 18 -2
nobody+routine 12 2 15 6 18 -6
nobody+smell 1 3
nobody+smoke 1 -4 18 7
nobody+squeak 14 3
nobody+stuck 5 -15 12 15
nobody+supposed 1 -7 15 2 16 -2 18 8
nobody+tree 6 -2 11 -5 16 11 18 -2
nobody+vehicle 1 -9 18 10
nobody+wall 7 2
nobody+water 7 2
nobody+way 14 9 18 -4
nobody+we 5 14 6 -2 8 -6 10 -2 11 -2 12 -8 14 7 15 2 16 -2 18 3
noise+not-close 14 -3 16 -2 17 10 18 -2
noise+open 6 -6 7 -2 9 -5 14 3 18 15
noise+paper 8 -2 11 5 16 -2 17 6 18 -7
noise+past 17 9 18 -8
noise+person 1 -4 3 -3 6 -3 9 -2 10 -3 11 -2 12 -2 13 -2 14 -2 15 -2 16 -2 17 34 18 -7
noise+pipe 7 5 11 5 17 -4 18 -2
noise+railing 6 -5 14 4 17 -3 18 5
noise+room 3 -7 6 -6 7 2 8 -2 9 -2 14 4 17 5 18 11
noise+routine 14 -5 17 5 18 2
noise+smell 1 3 2 -3
noise+socket 2 -7 10 9
noise+spark 1 4 2 4 17 -6
noise+squeak 17 4
noise+street 7 -2 9 7 17 4 18 -6
noise+stuck 8 2 10 5 14 -2 17 -13 18 19
noise+supposed 0 8 11 -4 18 -2
noise+threat 11 9 18 -7
noise+tobacco 16 2
noise+tree 6 -5 14 7 17 4 18 -5
noise+water 0 8 9 -5 11 -4 17 5
noise+way 8 11 14 -5 17 -4
noise+we 0 2 1 -2 2 2 7 -2 8 -2 9 -3 10 -2 11 -2 14 -3 16 -3 17 29 18 -10
noise+weapon 3 -7 6 -7 14 5 17 -5 18 14
noise+wire 2 -13 10 20 17 -2
noise+work 6 3 17 -21 18 19
not-breathe+person 1 7 4 5 18 -2
not-breathe+smell 4 -6 16 11
not-breathe+street 4 7 14 -2
not-breathe+way 1 24 4 -17
not-breathe+we 4 2 18 -2
not-close+not-leave 5 5 8 6 14 -3
not-close+not-open 7 8 9 -7
not-close+not-work 5 -2 12 -3 14 13
not-close+open 7 5 9 -4
not-close+paper 8 -2 16 -2 17 10 18 -3
not-close+past 8 7
not-close+person 8 4 12 -2 13 8 14 2 15 -2 16 2 17 -2
not-close+room 5 -2 8 12 12 -4 13 -2 14 12 18 -2
not-close+smell 8 -2 14 -3 16 -3 18 16
not-close+stuck 8 2
not-close+water 7 8 9 -7
not-close+way 8 6 14 4 17 -2
not-close+we 5 3 12 2 14 -4 16 -2 17 5 18 -4
not-hold+room 12 6
not-hold+routine 12 6
not-hold+way 8 20 14 -2 15 -3 16 -2 18 -5
not-leave+not-work 5 -17 10 -2 11 -2 12 9 18 21
not-leave+open 5 -3 16 14 18 -8
not-leave+paper 10 -2 16 -2 18 5
not-leave+past 8 7
not-leave+person 3 -2 5 14 9 -2
not-leave+pipe 5 2
not-leave+room 5 14 18 -3
not-leave+routine 3 -2 15 4
not-leave+socket 10 7 18 -4
not-leave+soon 5 -3 18 7
not-leave+stuck 5 5 8 -2 18 -2
not-leave+supposed 5 -3 18 7
not-leave+surface 8 7
not-leave+vehicle 1 -2 2 -2 3 -4 5 -10 9 2 10 2 12 -2 16 4 18 16
not-leave+way 1 -2 5 -6 10 3 16 7 18 7
not-leave+we 1 7 5 4 8 -5 12 6 14 -2 18 -7
not-move+open 4 2
not-move+paper 7 2
not-move+person 4 6 5 -9 6 -2 12 9 14 -2 16 -2 18 5
not-move+pipe 7 4 14 -2
not-move+street 4 3
not-move+vehicle 6 -2 18 7
not-move+way 4 2
not-move+we 5 15 12 -12 18 -2
not-move+work 4 2
not-open+not-work 5 21 10 -2 14 -2 15 -2 16 -2 18 -8
not-open+open 7 5 8 -2 9 -5 14 6
not-open+past 1 9 18 -2
not-open+person 1 3 5 7 16 -2 18 -2
not-open+room 5 14 10 -2 14 -3 15 -2 18 -2
not-open+smell 1 5
not-open+smoke 1 4 16 -2
not-open+street 7 -8 9 5 16 8 18 -3
not-open+stuck 13 4 14 -2
not-open+trapped 5 3
not-open+tree 9 -2 16 8 18 -3
not-open+water 9 4
not-open+we 1 2 5 4 9 -3 10 3
not-open+work 8 -2 14 6 18 -2
not-rise+person 4 7
not-rise+street 4 3
not-rise+we 4 3
not-stop+pipe 6 -5 7 16 14 -2 18 -2
not-stop+wall 6 -7 7 9
not-stop+water 7 15 9 -14
not-stop+we 0 4
not-work+open 10 2
not-work+paper 9 -6 10 6
not-work+past 9 9 12 2 18 -7
not-work+person 0 -5 1 -2 3 -4 4 30 7 -2 9 3 10 5 11 3 12 2 14 -2 16 -7 17 -2 18 -16
not-work+power 10 -9 13 11
not-work+room 5 12 9 3 10 18 11 -2 12 -2 14 -4 15 -6 16 -2 18 -14
not-work+routine 7 -3 9 5 12 2
not-work+smell 0 4
not-work+smoke 1 2
not-work+socket 2 -2 9 -2 10 24 14 -2 15 -2 18 -6
not-work+street 9 -9 10 27 14 -4 18 -6
not-work+stuck 0 -6 5 10 11 6 12 -10
not-work+supposed 5 -3 9 -9 10 15 11 -2
not-work+threat 15 4 18 -3
not-work+tree 0 -6 11 6
not-work+water 7 -6 9 10 10 4 11 -7
not-work+way 1 10 12 3 18 -6
not-work+we 0 -8 5 2 9 -2 11 7 12 5 16 -2 18 -2
open+past 6 11 9 -3 16 -5 18 -2
open+person 1 -4 2 5 4 3 9 -7 11 3 14 -2 16 4 17 -2 18 2
open+piece 14 -2 16 7 18 -2
open+pipe 9 3
open+power 2 8 10 -6
open+rain 7 -6 9 6
open+room 4 2 6 6 7 8 9 -8 18 -3
open+routine 9 -4 14 5
open+safety 16 6 18 -5
open+sewage 7 -11 16 15
open+smell 1 2 12 -3 16 4
open+smoke 1 -8 16 11 18 -2
open+soon 1 2 6 -2 9 -4 14 -2 18 11
open+street 0 5 2 4 3 2 7 -4 9 5 10 -6 11 -2 12 -3 14 -10 16 4 17 -2 18 10
open+stuck 0 7 5 -3 6 10 11 -2 12 2 14 -3 16 -8 18 2
open+tobacco 6 3 14 7 16 3 18 -10
open+tree 6 14 14 -4 16 -6 18 -3
open+vehicle 5 -2 6 16 14 -5 16 3 18 -10
open+wall 2 6 3 3 6 -5
open+water 7 6 9 4
open+way 2 2 7 -3 9 2 14 4 16 6 18 -4
open+we 0 9 1 -2 5 -4 6 -3 9 -2 11 5 14 -6 16 6 18 2
open+wet 7 -5 9 11
open+wire 2 13 6 -5 10 -6
open+work 8 16 9 -2 14 11 15 -2 16 -3 18 -12
paper+past 5 -4 9 3 10 4 14 -2 16 8 18 -3
paper+person 4 -4 5 -7 9 4 12 -2 14 7 15 6 16 3
paper+pipe 0 -4 7 -9 9 -2 12 6 14 -3 18 13
paper+power 10 5 18 -5
paper+railing 14 9 18 -5
paper+rain 7 -3 9 9 16 -5
paper+room 7 14 9 -2 18 -9
paper+routine 7 -3 9 3 10 3 16 6 18 -2
paper+safety 15 2 18 3
paper+sewage 7 -3 9 11 14 -2 16 -5
paper+shock 2 -7 10 8
paper+socket 2 -5 10 5
paper+soon 6 4 9 4 18 -4
paper+spark 15 8 18 -7
paper+squeak 2 -5 7 -2 8 -2 9 5 10 4 14 6 18 -4
paper+street 6 -6 9 -6 10 6 14 -2 16 8
paper+stuck 5 -4 9 5 16 7
paper+supposed 9 -6 10 6
paper+threat 3 -4 11 5 15 3 17 -2 18 2
paper+tobacco 16 2
paper+trapped 5 -12 9 -4 13 4 18 14
paper+tree 6 -2 14 -2 16 9 18 -4
paper+vehicle 7 -3 9 9 10 -2 14 -3 16 -2 18 3
paper+wall 14 9 18 -7
paper+water 4 -2 7 -4 9 -12 10 4 14 -7 15 4 16 3 18 21
paper+way 1 -5 10 7 14 11 18 -9
paper+we 2 -4 3 -2 5 -10 8 -2 10 2 12 -2 13 3 14 -4 17 5 18 14
paper+wet 16 9 18 -8
paper+wire 16 6 18 -3
paper+work 9 2 13 6 18 -6
past+person 4 -12 5 9 8 5 10 2 12 -2 13 -2 16 -4 17 3 18 8
past+pipe 7 -3 9 7 14 8 18 -5
past+ringing 10 6 18 -3
past+room 5 -2 7 -8 8 5 9 -4 12 2 14 8 17 3 18 7
past+routine 4 -12 7 -2 9 5 12 10 14 2 15 3 16 -2
past+safety 18 4
past+sewage 7 -3 9 9 14 -2 18 -2
past+smell 1 9 18 -2
past+socket 2 -4 10 -6 16 19 18 -5
past+soon 2 -2 16 9 18 -5
past+squeak 7 -2 9 4
past+street 0 -3 1 -2 4 -7 6 -2 10 4 15 2 18 13
past+stuck 5 -12 6 3 9 5 12 10 14 -2 16 3 18 -3
past+supposed 1 15 14 -5 16 -2 18 -5
past+surface 7 -5 8 4 9 -2 14 -2 16 3 17 3 18 8
past+tobacco 6 10 16 -5 18 -3
past+trapped 5 -4 9 -3 18 7
past+tree 5 -2 6 12 10 4 12 5 14 -6 16 -10 17 2 18 3
past+vehicle 0 -3 6 11 14 -5 15 -5 16 -2 18 8
past+wall 1 -10 4 -2 14 20 18 -6
past+water 7 -10 14 16 16 -3 18 -2
past+way 1 -13 10 -3 14 7 16 16 18 -2
past+we 4 -7 5 -7 7 -2 9 8 10 -2 12 2 14 4 18 10
past+wet 16 9 18 -8
past+wire 2 -4 10 -6 16 19 18 -5
person+pest 3 -2 16 6 18 -3
person+piece 14 -8 16 8
person+pipe 0 10 2 -2 3 -7 7 5 9 5 11 6 13 -4 14 -3 17 -2 18 -5
person+power 2 -2 11 6 13 -3
person+railing 12 6 14 14 18 -12
person+rain 9 7 16 -6
person+ringing 0 -2 1 9 3 4 4 13 5 13 12 -6 14 -2 15 -5 16 -3 17 -3 18 -14
person+room 4 3 5 14 6 -2 7 4 8 -2 11 -2 14 -5 15 -2 16 -2 17 -4
person+routine 0 4 3 -8 4 -8 5 -3 7 -2 9 4 12 8 14 -4 15 9 17 9 18 -8
person+safety 1 2 3 -2 14 -6 16 4 17 5
person+sewage 7 3 9 -3
person+shock 2 11 18 -4
person+smell 1 2 5 -2 8 -2 14 -3 16 10 18 -3
person+smoke 1 -11 13 -2 14 -2 15 -2 16 25
person+socket 2 2
person+soon 6 5 10 6 18 -2
person+spark 2 5 15 8 17 -4 18 -7
person+squeak 14 10 16 -2 18 -3
person+stop 5 -10 9 2 12 3 18 10
person+street 3 2 4 -12 6 8 10 5 13 4 15 4 16 -2 18 -3
person+stuck 0 -5 2 2 3 -2 5 12 9 2 11 3 12 -4 17 -3
person+sulphur 14 -3 16 21 17 -2 18 -7
person+supposed 4 -8 11 4 14 5 15 -2 18 7
person+surface 1 6 8 2 14 -3 16 -4 17 6 18 2
person+threat 3 17 4 6 17 -2 18 -9
person+tobacco 0 -2 4 -4 5 -2 12 -5 14 -3 16 28 17 -2 18 -4
person+trapped 5 7 12 -2 18 3
person+tree 0 -5 6 15 9 -2 10 4 11 -2 14 6 16 -8
person+vehicle 3 9 4 -3 5 -4 6 2 8 -2 10 -2 11 2 14 -5 15 17 17 -5
person+wall 2 5 3 -5 4 8 6 -6 7 2 9 -6 14 -2 16 4 17 12 18 -5
person+water 4 5 7 12 9 -2 14 -2 15 3 16 2 18 -13
person+way 1 -7 4 -2 5 -2 6 -6 7 -7 8 -2 9 -4 10 -2 11 -2 12 6 14 16 16 7 17 7 18 -3
person+we 1 -8 3 6 4 2 7 2 8 -3 11 4 12 5 14 -3 16 2 18 -8
person+weapon 3 7 6 -5 11 3 16 -2 17 -5 18 11
person+wire 2 10 6 -6
person+work 5 -4 6 2 14 -2 15 6 16 4 17 -18 18 15
pest+safety 16 8 18 -3
pest+vehicle 16 8 18 -3
pest+wall 7 -4 16 6
pest+water 7 -6 16 9
piece+pipe 0 4 9 -3 14 7 18 -2
piece+room 6 12 14 -3 18 -3
piece+routine 14 -6 16 6
piece+safety 14 -6 16 6
piece+street 0 5 6 -9 9 -3 10 -2 14 20 18 -4
piece+surface 6 3 14 -3
piece+vehicle 6 2
piece+wall 6 3 14 -3
piece+way 0 -4 14 -6 16 14
piece+we 0 -3 6 24 14 -3 16 4 18 -17
piece+wire 10 -2 14 15 16 -2 18 -2
pipe+power 2 -3 11 9 13 -5
pipe+room 7 9 14 -6
pipe+routine 0 6 3 -3 9 13 11 -2 14 -2 18 -6
pipe+sewage 7 5 9 2 14 -2 18 -2
pipe+spark 2 -8 11 9
pipe+squeak 7 -2 9 4
pipe+street 0 10 7 4 9 -4 14 5 18 -4
pipe+stuck 3 -5 9 10
pipe+supposed 9 5 11 -2 18 -2
pipe+wall 6 -7 7 3 14 7
pipe+water 7 14 9 -4 13 -2 18 -2
pipe+way 7 11 9 -8
pipe+we 3 -2 7 18 9 5 11 -2 18 -13
pipe+weapon 0 3 3 -2 10 8 18 -4
pipe+wet 7 4 9 -4
power+room 2 -2 3 -4 10 32 13 -2 14 -2 16 -2 18 -10
power+routine 9 -2 10 27 14 -2 18 -14
power+socket 10 6 18 -2
power+street 2 5 10 -4
power+vehicle 10 3 18 -2
power+water 2 -8 9 -2 10 16 11 6 13 -4 18 -6
power+way 0 -2 10 5
power+we 0 -2 10 3 11 2
power+wire 2 8 10 -7
railing+room 17 -2 18 5
railing+routine 12 8 14 8 17 -2 18 -6
railing+stop 14 4 18 -3
railing+surface 14 8 18 -3
railing+wall 6 4 14 -3
railing+way 6 19 14 -13 16 -3
railing+we 6 3 12 9 14 -3 18 -7
railing+weapon 6 -5 14 4 17 -3 18 5
rain+room 6 -3 7 23 9 -2 14 -6 18 -4
rain+soon 9 8 16 -8
rain+street 7 -2 9 15 14 -2 16 -4
rain+stuck 7 7 14 -4
rain+supposed 2 2
rain+water 7 -3 9 13 10 -2 13 8 14 -3 16 -2 18 -3
rain+way 7 -6 9 6
rain+wet 7 -2 9 4
ringing+room 1 14 15 -3
ringing+tree 1 3
ringing+wall 0 3
rise+we 0 2
room+routine 7 -2 9 6 10 -8 12 5 13 -4 14 -3 15 3 17 -3 18 9
room+shock 2 4 10 -4
room+smell 0 12 10 -2 13 -4 14 -2 16 11 18 -5
room+smoke 6 -2 15 -2 16 13 18 -4
room+socket 2 7 10 3 14 -2
room+street 7 5 9 -5 14 3 15 6 18 -8
room+stuck 2 -6 5 7 7 2 8 -2 9 -2 10 15 14 5 16 -2 18 -9
room+sulphur 0 12 16 -6
room+supposed 10 3 14 -2
room+surface 2 -5 10 -2 14 26 16 -3 17 4 18 -11
room+threat 14 -2 17 -3 18 14
room+tobacco 1 -10 16 14 18 -2
room+touch 2 7 10 -7
room+tree 0 6 9 -3 16 -2
room+vehicle 1 2 6 -2 10 -2 14 -3 16 -3 18 14
room+wall 1 21 6 -8 9 -2 10 -2 11 -2 14 5 16 -2 18 -4
room+water 2 -4 7 13 9 -4 14 3 16 2 18 -3
room+way 1 3 6 -3 7 -6 9 3 10 -2 16 11 18 -3
room+we 2 -2 3 21 5 3 6 10 7 3 8 -4 10 -9 13 -4 14 -2 18 -14
room+weapon 3 -7 6 -7 14 5 17 -5 18 14
room+wet 2 2 9 2 10 -2 14 4
room+work 10 22 14 -3 18 -11
routine+safety 3 -3 6 -2 9 5 10 -2 11 -2 12 -2 14 -3 15 -7 16 3 17 2 18 20
routine+sewage 7 -3 9 9 14 -2 18 -2
routine+smell 0 6 13 -4 16 2 18 -2
routine+socket 10 3 18 -2
routine+squeak 15 2
routine+street 4 -3 9 -2 12 2 15 2 16 6
routine+stuck 14 -3 18 9
routine+surface 14 4 18 -4
routine+threat 14 4 18 -3
routine+tree 10 12 18 -7
routine+vehicle 3 -2 14 3 15 2 16 -2 18 2
routine+wall 3 -3 12 10 16 -9 17 6
routine+water 7 -7 9 25 12 -2 18 -10
routine+way 10 3 12 4 18 -4
routine+we 0 6 4 -6 5 -2 7 -6 9 -3 11 2 12 11 13 -5 14 9 15 2 16 -2
routine+weapon 0 3 3 -3 14 -4 17 -3 18 10
routine+wire 2 -3 10 31 14 -2 18 -16
safety+squeak 9 -2 10 -3 14 36 15 -4 16 -3 17 -4 18 -9
safety+street 14 -6 16 6
safety+tobacco 16 9 18 -6
safety+tree 18 2
safety+vehicle 14 -3 15 -8 16 3 18 16
safety+wall 3 -4 16 -2 17 10
safety+water 9 12 18 -8
safety+way 10 -2 14 10 16 2 18 -3
safety+we 5 -3 7 -2 11 -2 12 4 14 -5 15 -7 16 6 17 -2 18 14
safety+weapon 18 4
sewage+smell 0 -3 7 6 9 21 16 -11 18 -4
sewage+soon 7 -2 16 3
sewage+squeak 7 -5 9 12 14 -3
sewage+street 7 -6 9 10 14 -3
sewage+tree 7 4 9 -4
sewage+vehicle 7 -3 9 10 14 -2 18 -2
sewage+water 9 3
sewage+way 7 9 16 -7
sewage+we 7 4 9 13 16 -7 18 -5
shock+squeak 2 -7 10 8
shock+supposed 2 10
shock+touch 2 15 10 -6
shock+water 2 6 9 -5
shock+we 2 2 13 -3
smell+smoke 0 -2 1 18 16 -9 18 -2
smell+socket 1 -7 2 16 10 -7
smell+soon 0 6 18 -6
smell+spark 1 2
smell+street 0 7 12 -3
smell+stuck 0 3 2 2 16 -4
smell+sulphur 0 14 16 -5
smell+supposed 0 4 18 -3
smell+surface 14 -7 16 12
smell+tobacco 0 25 16 -16 18 -2
smell+tree 0 4 16 -3
smell+wall 0 -2 14 -4 16 22 18 -5
smell+way 0 4 1 3 2 -2 9 -4 10 -3 12 -3 14 -4 16 25 18 -7
smell+we 0 5 1 2 7 5 9 3 13 -7 16 2 18 -6
smell+wire 2 7 10 -5
smell+work 0 -9 13 10
smoke+socket 1 -10 2 12
smoke+surface 1 9 14 -3 16 -4
smoke+tobacco 1 -23 16 30 18 -3
smoke+vehicle 1 5 15 -2 16 -2
smoke+way 1 8 2 -2 6 -2 16 9 18 -3
smoke+we 16 4
smoke+wire 1 2
socket+soon 16 6 18 -3
socket+spark 2 6
socket+squeak 2 -5 10 6
socket+stuck 2 -5 9 14 10 2 14 -2 18 -3
socket+supposed 10 7 18 -4
socket+touch 2 7 10 -7
socket+vehicle 10 3 18 -2
socket+wall 2 11 10 -5
socket+water 2 15 9 -5 10 -4
socket+way 0 -2 2 25 10 -5 16 -4 18 -6
socket+we 2 -3 10 8 18 -2
socket+wet 2 3
socket+wire 16 8 18 -2
socket+work 10 11 13 -8
soon+street 6 3 9 5 14 -3 16 -5
soon+supposed 0 3 5 -4 7 -5 11 7 18 9
soon+tree 6 13 14 -3 18 -4
soon+vehicle 6 3 14 -2
soon+water 7 3 9 -2
soon+we 6 -6 10 8
soon+wire 2 -2 16 9 18 -5
spark+street 2 2
spark+stuck 2 11 17 -6
spark+water 15 8 18 -7
spark+we 2 10 17 -4
squeak+street 3 -3 13 5
squeak+supposed 3 -3 13 5
squeak+tree 6 3 14 -2
squeak+vehicle 7 -4 9 7 10 -2 14 18 15 -3 16 -2 18 -9
squeak+way 10 -2 14 10
squeak+we 2 -5 3 -4 5 8 10 5 13 7 14 -6
stop+surface 14 4 18 -3
stop+vehicle 7 -5 9 7
stop+water 7 -6 9 10 12 -2
stop+way 7 -7 9 10
stop+we 14 4
stop+work 5 -5 18 6
street+stuck 10 -3 14 -3 18 13
street+supposed 3 -3 4 -6 7 -2 9 7 10 8 13 4 16 -5 18 3
street+tree 6 13 9 -4 10 2 13 -3 14 -16 15 -2 16 31 18 -12
street+vehicle 0 -3 1 6 4 -4 6 -5 7 -2 9 -2 10 -2 14 4 15 4 16 -3 18 12
street+wall 3 3 17 -2
street+water 9 12 10 2 14 -2 16 -2 18 -3
street+way 1 -2 3 5 6 -3 7 -4 9 16 10 -3 12 -2 14 13 16 -2 18 -9
street+we 1 -3 3 -3 7 -4 9 2 10 -4 13 4 14 -3 16 4 17 -2 18 11
street+weapon 3 17 14 -2 18 -5
street+wet 7 -8 9 11
street+wire 2 25 10 -10 14 -7 18 -2
street+work 3 -2 10 4 13 -3 14 -6 17 7 18 9
stuck+sulphur 0 6 16 -6
stuck+surface 2 -7 14 9
stuck+tobacco 6 10 16 -5 18 -3
stuck+trapped 5 -4 9 -3 18 7
stuck+tree 0 -5 6 8 11 4 16 -8 18 4
stuck+vehicle 6 10 16 -5 18 -3
stuck+water 2 -4 9 6 14 5 18 -5
stuck+way 0 4 16 -2
stuck+we 0 4 2 -2 5 2 6 -2 7 -2 10 -2 11 2 12 -3 16 2 17 -2 18 9
stuck+weapon 3 -2 9 -2 13 14 14 -2 18 -4
stuck+wet 16 9 18 -8
stuck+wire 2 -6 10 8
stuck+work 5 -5 7 -2 9 -5 10 15 13 2 14 -3 15 5 18 -2
sulphur+tree 0 6 16 -6
sulphur+wall 14 -3 16 21 17 -2 18 -7
sulphur+way 0 7 16 -6
supposed+touch 2 16 13 -4 18 -3
supposed+tree 7 -3 11 6
supposed+vehicle 1 -9 11 4 14 -3 16 -2 18 15
supposed+water 0 8 9 -5 10 4 11 -4 17 -2
supposed+way 4 -9 6 -4 7 -4 9 5 18 13
supposed+we 0 3 2 10 3 -4 11 -4 14 -6 16 -2 18 6
supposed+wet 7 -4 9 7
surface+threat 14 6 18 -6
surface+tobacco 14 -5 16 12 18 -3
surface+vehicle 8 -2 14 -13 15 -2 16 27 18 -5
surface+wall 6 -6 14 18 16 -4 18 -2
surface+water 2 -4 7 -4 14 10
surface+way 14 -4 16 8
surface+we 2 -5 6 -4 14 10 16 10 18 -4
threat+vehicle 18 6
threat+we 3 4 15 4 17 -5 18 3
threat+weapon 3 9 18 -7
tobacco+tree 6 10 16 -5 18 -3
tobacco+vehicle 4 -3 6 12 18 -5
tobacco+way 0 -2 6 -9 14 8 16 21 17 -2 18 -8
tobacco+we 14 -5 16 18 17 -2 18 -7
touch+we 2 11 10 -4 18 -3
trapped+we 9 -4 13 4 15 -4 18 7
tree+vehicle 6 16 14 -5 16 -6 18 -4
tree+water 4 -2 7 -6 9 -6 11 3 18 15
tree+way 6 -3 7 -3 9 6 10 5 16 -5 18 4
tree+we 0 -6 6 6 9 -2 10 -3 11 5 14 -6 16 20 18 -10
tree+wire 10 12 18 -8
tree+work 7 -2 9 3
vehicle+water 7 5 9 8 14 -2 16 -5 18 -2
vehicle+way 5 -3 7 -5 8 -2 9 5 14 3 16 3 18 4
vehicle+we 4 2 15 11 18 -9
vehicle+work 15 14 18 -12
wall+water 4 4 7 3 9 -5 16 4
wall+way 2 4 6 10 10 -3 14 -3 16 -2
wall+we 4 3 6 -3 7 31 9 -5 10 -2 14 4 16 -4 17 -2 18 -15
wall+wet 6 -2 7 -2 9 -4 10 -2 14 29 16 -4 18 -4
wall+wire 2 20 6 -8 10 -5 14 -2
water+way 7 -2 9 18 18 -4
water+we 4 6 6 3 9 -4 10 -2 11 -2 14 -2 18 2
water+wet 7 11 9 2 11 -2 16 -6
water+wire 2 5
water+work 6 -4 9 10 18 -2
way+we 5 -8 6 13 7 6 9 -3 10 4 16 8 18 -10
way+weapon 2 2 3 17 10 -2 14 -3 16 -2 18 -4
way+wet 7 -5 9 9
way+wire 2 7 3 -2 6 -7 8 -2 10 27 14 -3 16 -4 18 -5
we+weapon 3 -4 18 7
we+wet 7 -6 9 9 16 6 18 -7
we+wire 10 15 18 -5
we+work 5 -5 7 -2 8 6 9 -6 10 -2 13 4 14 -2 15 13
weapon+wire 2 6 3 -3
~4512 10 5 18 -4
~512> 10 5 18 -4
~<10> 18 7
~<12> 4 2 14 10 16 -3 18 -2
~<14> 5 2 9 -2 12 -3 14 2 17 2 18 2
~<16> 12 -3 16 -3 18 8
~<30> 18 7
~<451 10 5 18 -4
~<ab> 1 -2 5 9 6 -2 7 -2 9 3 14 -4 16 -4 18 9
~<abe 1 2 3 -2 8 2 14 -3 15 3 16 -3 17 3
~<abf 9 4 16 5 18 -3
~<abg 5 -4 7 3 8 -3 9 -4 10 -3 14 4 15 7 18 4
~<abl 18 2
~<abo 1 -6 6 13 7 3 9 -2 14 -3 16 -4 17 4 18 -2
~<abr 8 2 15 2 18 4
~<abs 8 7 14 5 18 -7
~<abw 9 9 16 -2 18 -2
~<acr 2 11 10 2 14 -4 18 -2
~<add 5 3 6 -3 7 3 12 -2 18 5
~<adv 5 -2 8 3 12 8 14 -3 16 -3 18 -4
~<aft 1 -3 3 -2 13 3 14 5 18 2
~<aga 1 -4 2 -3 3 4 5 -2 7 -4 8 -2 9 3 11 -2 12 5 14 2 15 -3 16 -2 17 -3 18 12
~<age 5 9 9 3 12 -4 14 -2 16 -3
~<agr 8 -2 16 4
~<aid 16 -2 18 6
~<ala 1 5 5 7 10 -3 12 -4 14 -2 15 10 16 -2 17 7 18 -10
~<all 0 2 6 -2 8 -2 10 7 11 -2 12 -2 13 -2 14 -4 15 -2 16 -2 17 5 18 9
~<alr 6 3 14 -2 18 3
~<alt 1 3 2 -2 3 -2 6 2 10 -2 14 -3 16 10
~<am> 1 -2 3 5 6 -2 7 -5 8 -4 9 2 10 -2 12 -2 13 3 14 3 15 -2 18 7
~<amb 18 5
~<an> 3 -5 4 -3 5 10 6 5 9 -3 10 -2 11 -2 14 4 15 -2 16 4 18 -4
~<anb 0 -3 16 2 18 7
~<and 0 2 1 4 3 4 4 4 5 4 6 3 9 -5 10 -2 11 -3 12 -2 13 -2 14 2 15 -4 16 -3 17 3 18 -5
~<anf 2 2 12 2
~<ang 1 2 2 2 10 -3 13 2 15 -2 16 -4 18 9
~<ans 5 3 6 -3 7 -2 10 -2 12 -3 15 -2 16 3 18 6
~<ant 8 3 14 -2 18 4
~<any 1 6 6 -2 8 19 13 -2 14 -12 15 -5 16 -2 18 4
~<app 6 -6 16 6 18 6
~<arb 4 5 7 2 12 -2 14 -4 18 6
~<are 3 4 4 5 5 2 6 2 7 2 11 -2 12 -4 13 -2 14 -7 15 2 17 4 18 -2
~<arm 2 2 3 2 4 3 18 -2
~<aro 15 6
~<arr 8 2 14 -2 15 3 18 3
~<art 18 3
~<as> 1 3 14 -2 18 7
~<ask 5 -5 12 6 14 -2 18 5
~<asp 14 11 18 -6
~<ass 12 2
~<ast 14 -11 16 17 18 -3
~<at> 0 -3 1 -3 4 -2 5 -3 6 -3 7 -3 8 -6 10 3 12 -2 14 4 15 -8 16 5 17 19 18 2
~<att 3 -4 5 5 6 2 8 2 9 -2 10 -2 16 -4 17 -4 18 10
~<auc 3 2 8 2 9 -2 10 2 16 -3 18 6
~<auf 0 2 1 2 5 2 6 -2 7 -2 8 2 9 -3 11 -2 12 6 13 -3 14 -3 16 10 17 -2 18 -3
~<aus 0 10 1 4 5 5 7 2 8 -3 10 2 13 -2 14 -4 15 6 16 -9 17 -5 18 -3
~<aut 1 -3 4 -2 5 -2 6 3 7 -3 9 2 14 -2 16 -2 18 12
~<awa 9 -5 12 -2 15 3 18 6
~<awf 1 3 16 -2 18 2
~<axe 3 -9 11 2 18 9
~<bab 0 -3 11 3 17 12 18 -6
~<bac 2 -2 5 3 6 -2 7 12 9 9 11 -4 14 -6 15 -2 16 7 18 -12
~<bad 1 2 5 9 7 -2 8 -2 9 2 10 -2 16 3 18 -5
~<bal 1 -4 4 -3 5 3 6 -4 7 -2 8 -2 9 -2 10 -2 14 5 16 2 18 15
~<ban 1 -2 2 -3 4 -2 6 -6 7 -2 9 -3 10 -2 14 24 15 -2 16 -5 17 16 18 -11
~<bar 1 -3 2 2 16 2 18 4
~<bas 7 13 9 -3 12 3 14 -2 16 -2 17 6 18 -7
~<bat 1 -2 3 14 4 4 6 -4 7 3 9 3 15 6 16 -3 17 -3 18 -14
~<bau 6 -11 7 -2 9 -4 10 -6 12 2 14 16 16 15 17 3 18 -3
~<be> 2 -2 3 -3 6 -3 9 4 10 4 11 3 13 2 14 6 15 -2 18 -6
~<bea 6 2 14 -2 17 2
~<bec 7 -2 9 2 17 2
~<bed 1 -3 2 -2 3 7 5 -3 8 -4 10 -2 12 -2 14 6 16 13 18 -7
~<bee 5 13 6 -3 7 -2 12 -2 14 -3 15 6 18 -5
~<bef 4 -3 5 -6 6 2 12 3 14 -2 16 -3 18 13
~<beg 11 4 14 4 18 -2
~<beh 0 -2 5 5 10 -2 11 -7 13 -2 16 3 18 4
~<bei 1 9 5 -2 6 -2 7 9 9 -4 11 -2 12 2 14 3 15 -3 16 -9 18 -2
~<bek 7 -2 16 -2 18 7
~<bel 1 -4 2 12 6 12 7 -3 10 9 13 -9 15 -7 17 3 18 -10
~<ben 1 -2 14 8 16 -3 18 2
~<ber 7 3 9 -2 16 -2 18 7
~<bes 2 -2 3 5 7 3 9 -4 10 -6 11 -2 14 10 15 -2 16 9 17 -3
~<bet 0 -2 5 8 6 -2 7 2 11 -2 15 -2 16 -2 18 3
~<bew 18 3
~<bez 9 2
~<big 6 9 16 -3 18 -2
~<bik 0 -2 15 20 16 -2 18 -10
~<bil 4 -5 7 -2 9 2 10 2 15 2 18 5
~<bin 1 12 5 2 7 -3 9 -2 14 -2 16 -7 18 4
~<bir 1 2 4 -3 10 3 11 3 12 -2 14 -3 16 4
~<bis 1 3 4 -2 10 -2 14 -6 16 3 17 2 18 8
~<bit 0 5 1 -2 4 -4 5 -2 6 -5 9 -3 10 5 11 8 12 -2 14 2 15 2 16 6 17 -2 18 -6
~<bla 1 8 4 -5 7 2 9 -3 10 14 14 7 15 -2 16 -3 18 -12
~<ble 4 4 11 3 14 -3 16 2 18 -2
~<bli 1 -2 2 35 9 -3 11 -2 15 4 16 -5 18 -16
~<blo 0 8 1 -4 3 4 7 -3 10 -2 15 4 16 2 17 -2
~<blu 4 10 7 -3 10 -2 11 2 14 -4 16 -2 18 5
~<bod 7 -2 16 4
~<boh 17 -8 18 11
~<boi 0 2 7 -8 9 -3 11 10 15 -2 16 -3 18 7
~<bol 1 -3 5 20 14 9 15 -4 16 -2 18 -10
~<boo 7 17 10 -2 12 2 14 -2 18 -7
~<bor 3 -9 7 -3 9 2 11 2 14 3 18 9
~<bot 0 2 8 -4 14 -8 16 15
~<box 2 11 5 12 10 -8 16 3 18 -9
~<bra 0 -2 1 -3 3 -2 6 8 7 5 9 -4 10 -4 11 7 14 -5 15 4 16 2 17 -2
~<bre 1 10 3 6 4 4 5 -6 6 -2 7 -2 9 -3 10 3 11 9 12 3 14 4 15 -2 16 -2 17 -2 18 -14
~<bri 2 2 6 13 8 -2 9 -3 14 -2 17 -2 18 -2
~<bro 1 -3 4 2 5 4 6 5 8 -4 9 -2 12 -3 13 -2 14 3 15 -3 16 10 17 -3
~<bru 7 -3 9 20 14 -2 16 -2 18 -8
~<buc 7 5 9 -2 16 -2
~<bui 0 9 1 -2 6 -3 7 -3 8 7 9 2 14 -7 16 2 17 5 18 -3
~<bul 7 3 9 -2 10 5
~<bur 1 -11 7 4 10 13 11 -2 14 3 18 3
~<bus 1 -2 6 6 7 -3 10 -2 11 5 14 -6 18 5
~<but 10 -5 11 2 12 6 13 12 14 -2 15 -2 16 -2 18 -7
~<buy 16 -2 18 6
~<buz 9 -2 10 -2 12 -2 15 4 16 -3 17 15 18 -3
~<by> 0 5 2 4 5 -2 6 14 7 -4 8 -2 10 -3 12 6 14 -11 15 -2 16 2 17 -3
~<cab 2 -10 6 2 10 19 18 -3
~<cag 7 -2 9 -4 11 -6 16 2 18 12
~<cal 1 4 6 2 10 -2 11 -3 12 4 14 -3 15 -2 16 5 17 -2 18 -3
~<cam 1 -9 5 2 7 8 9 -2 10 -2 11 2 14 9 15 2 16 -2 18 -2
~<can 1 4 2 3 3 -5 4 2 5 8 8 11 9 -4 10 -4 13 -2 14 -10 15 7 16 -3 18 -3
~<car 2 -3 7 2 9 -4 10 7 13 6 15 2 16 3 17 3 18 -12
~<cat 10 -2 14 -2 15 -2 16 -2 17 15
~<cau 1 23 6 5 14 -4 16 -3 18 -12
~<cei 0 -2 1 2 2 4 6 12 7 2 9 -4 10 -2 18 -5
~<cel 0 2 1 -4 4 4 6 -3 7 -3 9 -2 16 2 18 12
~<cer 13 6 14 -2 18 -3
~<cha 5 2 6 -3 7 2 10 10 12 -2 15 4
~<che 4 2 7 -2 16 -3 18 5
~<chi 3 3 6 4 14 3 16 -2 17 -3
~<cir 2 4 17 -2
~<cle 0 2 4 2 7 -2 9 7 16 -6
~<clo 8 -5 12 -2 13 2 14 4 17 4 18 4
~<cod 8 -5 11 4 15 2 18 6
~<col 5 5 7 -2 9 3 11 6 16 -3 18 -3
~<com 1 9 2 -2 5 -3 7 4 8 2 9 -4 10 -3 12 3 13 -3 14 -3 15 -2 18 4
~<con 5 -2 6 -3 7 -3 14 4 15 -2 16 8 17 4
~<coo 0 9 16 7 17 -4 18 -4
~<cop 2 10 10 -6
~<cor 1 2 2 2 9 -3 17 6
~<cou 2 -3 3 2 5 -3 6 3 7 -2 9 -3 10 3 12 -5 14 7 16 -3 18 8
~<cov 1 -2 2 10 6 -2 10 -2 14 9 16 -2 18 -3
~<cra 1 3 2 -2 6 4 9 2 10 -2 14 10 15 7 16 -4 18 -10
~<cre 4 -3 6 8 15 2
~<cri 6 -3 14 -3 17 12
~<cro 3 -3 10 16 14 -2 18 -4
~<cru 14 8 18 -4
~<cup 14 4
~<cur 1 19 4 -2 14 13 16 -2 18 -16
~<cut 3 -2 4 3 7 -2 10 4 14 -3 16 14 18 -4
~<cyc 4 9 14 4 16 -2 18 -4
~<da> 1 -2 6 -3 9 -2 10 -2 13 -5 16 17 18 -3
~<dac 1 9 6 4 14 -5 15 2 16 -3
~<dam 6 4 7 -2 9 -2 14 -3 16 -2 18 11
~<dan 1 6 6 10 8 -2 9 -3 14 -2 16 -8 17 -3 18 10
~<dar 6 -2 10 5 14 2
~<das 6 3 7 2 10 -2 12 -2 16 2 17 -3 18 7
~<dau 5 -3 6 2 11 -2 14 -3 16 -2 18 13
~<day 1 -10 10 10 11 -2 14 -3 15 -2 18 10
~<dea 6 16 7 -2 14 -7 15 2 18 -4
~<dec 6 7 9 -4 14 3
~<dee 0 -2 6 -3 14 7 18 2
~<def 8 -2 10 17 12 -3 14 -13 15 2 16 2 18 2
~<dem 1 3 2 -2 4 -2 5 2 8 -2 9 3 10 -3 11 -2 12 2 13 -2 16 5 17 -3 18 3
~<den 1 -3 6 -2 9 2 12 2 13 -2 14 -3 16 4 17 -2 18 10
~<der 2 3 5 -2 7 -2 9 2 14 7 15 -2 16 3 18 -8
~<des 7 -4 9 6 12 2 16 -3 18 2
~<det 0 3 1 -2 15 7 18 -3
~<dic 6 3 8 5 9 9 14 -7 15 -3 16 -3 18 -2
~<die 0 -3 3 -2 4 -2 6 3 7 2 9 -2 10 2 14 2 16 -3
~<dir 0 2 9 -2 10 -2 13 3 14 7 16 -7 18 5
~<dis 7 4 9 -2 11 -2 12 3 13 6 14 -3 15 14 16 -3 17 -2 18 -12
~<do> 0 -4 6 -2 7 -8 10 7 11 -2 14 -2 15 -2 16 8 18 8
~<doe 0 -3 1 2 2 -2 3 -2 5 -4 6 -2 7 -2 9 5 10 8 11 -2 12 7 13 10 14 -5 17 -3 18 -7
~<dog 4 -2 14 -2 16 4 17 8 18 -2
~<don 1 3 5 3 8 -4 12 -3 13 3 14 -2 16 -4 17 5 18 5
~<doo 3 3 5 7 7 -2 8 5 9 -3 10 -3 11 -2 12 -2 14 10 16 -4 17 3 18 -9
~<dor 2 2 5 -2 8 3 9 -3 15 3 16 3 18 2
~<dow 2 16 5 -4 6 2 7 13 9 -2 10 -5 12 7 14 6 15 -2 16 -4 17 -2 18 -17
~<dra 2 -2 6 -2 7 -2 9 -3 13 3 14 10 16 3
~<dre 5 -3 6 3 11 5
~<dri 0 -4 5 -3 6 -2 7 -2 9 10 10 -3 11 10 14 7 15 -3 16 -4
~<dro 4 -2 6 4 7 -2 9 3 14 -4 16 -3 18 7
~<dru 7 8 9 -12 10 5 18 3
~<dry 13 5
~<dum 7 3 14 -3 16 4 18 -3
~<dun 13 2
~<dur 4 -2 6 7 16 -4 17 -6 18 9
~<dus 0 -2 7 2 11 5 16 -2
~<egg 0 2 16 5 18 -2
~<eig 11 3 14 -3 18 8
~<eim 7 3
~<ein 0 3 2 3 5 -2 7 -4 10 -4 11 -2 13 -3 14 2 16 5 18 5
~<ele 9 -2 12 9 14 -2 16 2
~<emp 5 -2 6 -2 10 21 14 -2 16 -2 18 -9
~<end 1 2 12 3 18 -2
~<eno 8 19 14 -4 18 -6
~<ent 1 -2 2 -2 6 12 9 -4 10 -2 15 3 16 4 17 -2
~<er> 3 12 4 3 8 -2 9 -2 12 -3 14 -6 15 -2 16 -3 18 9
~<erd 0 14 7 -3 12 2 18 -7
~<erl 1 -5 18 6
~<err 9 -2 12 3 16 -2 18 4
~<es> 0 4 1 7 2 11 4 -2 5 -3 7 6 9 -2 11 -3 13 -2 14 -5 15 -4 16 -4 17 -2 18 2
~<ess 3 2 16 -2 18 5
~<etw 7 -2 15 7 18 2
~<eve 1 4 3 -4 4 -2 6 -3 7 6 10 -2 11 -3 12 -2 14 -2 15 -2 16 2 17 12 18 -3
~<exa 4 -2 5 3 14 -3 18 8
~<exc 6 3 16 -2 18 3
~<exp 0 -2 1 7 11 -2 12 2 14 -2 15 -2
~<fah 6 -2 7 10 8 -4 9 -2 10 -3 12 10 15 3 16 -2 18 -8
~<fak 7 5 9 -8 16 5
~<fal 4 -3 6 -6 14 8 15 -2 16 7 17 -2 18 4
~<fam 4 3 9 -2 10 -2 13 2 14 -7 15 2 16 -2 18 11
~<fan 10 16 14 -2 18 -7
~<far 6 -4 13 -5 14 3 16 13
~<fas 6 4 14 -6 16 2 18 8
~<fat 4 5 14 6 16 -2 18 -2
~<fee 2 3 3 -2
~<feh 6 -3 9 -2 10 -2 13 3 14 16 16 2 18 -9
~<fei 6 -3 9 -2 14 5 17 -2 18 3
~<fel 4 2 7 -5 9 6 10 3 13 5 18 -4
~<fen 6 -3 14 13 15 -2 16 7 18 -7
~<fer 1 4 6 2 7 -3 9 -2 10 8 12 2 14 -2 16 -2
~<fes 6 2 12 2 14 -4 16 -3 18 6
~<feu 0 9 1 -4 14 -4 15 11 18 -5
~<few 9 4 11 2 16 -2
~<fig 3 8 7 -2 9 -2 10 -3 12 2 14 -3 16 -2 17 10
~<fil 0 -2 1 -9 7 7 9 -7 15 2 17 11
~<fin 1 2 7 4 10 -2 12 -2 14 -3 15 -2 18 11
~<fir 5 -4 7 -2 9 -3 10 -3 13 -3 14 4 15 9 16 -2 17 2 18 7
~<fiv 3 -3 13 4 18 4
~<fix 1 4 6 2 7 -2 14 -4 18 7
~<fla 0 -2 1 2 3 4 5 -4 6 2 7 -3 9 -4 10 5 12 2 13 2 14 -4 17 -2 18 2
~<fle 14 3
~<fli 7 -2 9 2 10 5 12 3 14 9 18 -7
~<flo 1 -2 5 4 6 -2 7 11 8 -2 11 -2 12 3 13 -2 15 2 16 4 17 2 18 -13
~<flu 1 -2 2 13 6 -2 8 2 9 2 15 3 16 -2 17 -2 18 -5
~<foo 1 2 6 16 10 -2 14 -4 16 -6 18 2
~<for 1 -3 5 4 6 3 7 -8 8 -2 10 3 12 4 15 -2 16 -3 17 -2 18 10
~<fot 0 -3 14 2 18 8
~<fou 6 6 7 15 9 9 10 -2 11 -2 14 -6 15 -2 17 -4 18 -6
~<fra 3 3 12 2 18 -2
~<fre 9 -4 10 -2 13 4 14 -3 17 -2 18 11
~<fri 7 -2 9 -3 13 10 14 -2 18 4
~<fro 0 -2 2 2 7 8 8 -4 9 -5 10 -3 11 -2 13 -2 14 6 15 -3 16 3 17 4
~<fru 0 2 5 -2 7 -3 8 -2 14 2 18 8
~<ful 0 -2 1 11 6 -2 7 -2 9 3 10 -2 11 -2 14 14 15 -2 16 -5 17 9 18 -13
~<fun 0 7 2 4 6 -3 9 -2 10 23 14 -2 15 -3 16 -4 18 -14
~<fur 2 -2 3 -2 5 -2 9 4 14 -5 16 2 17 -2 18 11
~<fus 3 2 6 2 7 -2 8 -3 9 2 10 7 13 -3 14 8 16 -7
~<gab 12 2 18 3
~<gan 6 4 7 -6 9 8 14 -5 18 4
~<gar 1 -5 6 4 7 -7 9 4 10 4 14 2 15 -3 16 8
~<gas 0 5 1 -2 7 -2 13 3 14 -2 15 -2 18 7
~<gat 10 5 14 -3 16 6 18 -2
~<gav 6 19 10 -2 14 -4 16 -5 18 -3
~<geb 9 17 10 -2 14 -5 16 -3 17 3 18 -5
~<gee 6 4 14 -2 18 3
~<gef 6 -12 9 -2 10 2 13 3 14 2 16 -2 18 14
~<geg 1 2 3 13 10 -2 12 2 14 -5 15 2 16 -2 18 -2
~<geh 0 -2 6 -3 7 -2 8 3 10 -2 12 2 14 9 15 3 18 -5
~<gek 6 8 14 -2 18 -3
~<gel 0 3 6 7 7 -2 9 -3 10 -3 14 8 15 -2 18 -3
~<gem 5 -5 14 2 18 6
~<gen 4 2 5 10 12 -9 13 2 14 -2 16 -2 18 3
~<gep 1 -3 7 5 9 -2 14 -2 15 2 18 6
~<ger 10 -4 14 -6 16 5 17 12
~<ges 1 -5 4 -2 5 -2 6 5 8 -3 9 -4 11 -2 14 19 15 -2 16 5 17 2 18 -11
~<get 1 2 3 -2 7 -2 8 2 9 -4 11 2 12 3 13 3 14 -5 15 -2 16 -5 18 9
~<gew 9 3 10 -6 14 4 15 -2 16 10 18 -5
~<gib 0 -5 1 -3 7 -7 9 -4 10 2 13 4 17 3 18 15
~<gin 6 4 18 2
~<giv 5 2 9 -2 11 -5 12 -2 18 12
~<gla 4 3 6 -2 8 3 14 -13 16 9 18 2
~<gle 5 -2 7 -2 18 7
~<glo 1 4 2 -2 5 -4 12 -8 13 2 16 -3 18 14
~<glu 3 -8 9 -2 10 4 11 7 14 -2 18 8
~<go> 1 3 2 -3 6 5 10 -2 12 6 16 -3
~<goe 17 10 18 -5
~<goi 1 2 4 3 6 3 8 5 9 -3 10 -8 11 12 14 -3 15 -2 16 -2
~<gon 1 14 6 -3 8 2 15 -3 16 -7
~<goo 9 2 13 3 14 -4 15 -3 16 -2 18 4
~<got 0 2 2 16 3 2 10 -4 13 -9 14 -3 16 4 17 -2
~<gov 4 3 6 2
~<gra 1 -2 4 -4 6 -2 7 -5 9 15 10 -4 11 2 14 -3 15 -2 16 22 17 -2 18 -10
~<gre 1 23 10 -2 14 -4 16 -4 18 -5
~<gri 12 5 14 -2 16 6 17 -4 18 -3
~<gro 0 -2 4 2 5 2 6 19 7 -3 10 -3 16 -5 17 3 18 -7
~<gru 1 2 7 -2 9 5 14 -2 16 3
~<gue 1 -11 14 -3 15 3 16 -2 17 6 18 13
~<gul 9 11 14 -4 18 -2
~<gun 3 -2 17 13 18 -6
~<gus 7 6 9 -4
~<gut 0 7 6 3 7 4 8 -2 11 -2 14 10 15 -2 16 -6 18 -5
~<hab 7 2 9 2 10 -2 11 -3 15 15 16 -2 17 -2 18 -7
~<had 3 -6 4 -5 9 4 11 -2 14 3 16 -2 17 -2 18 11
~<hah 7 2
~<hal 1 11 2 -4 5 8 7 2 9 -5 10 6 16 -2 17 -2 18 -12
~<han 1 8 5 5 6 3 7 -3 8 -2 9 -2 11 -2 12 2 14 -13 16 6 17 -2 18 3
~<hap 1 3 4 -3 7 -3 11 2 12 -4 18 14
~<har 0 2 1 3 7 -14 8 3 14 9 15 -2 16 -3 17 -2 18 7
~<has 1 2 2 -2 3 5 5 10 6 8 7 -3 9 5 10 -2 11 -3 13 -2 14 3 15 -3 16 -4 17 -5 18 -9
~<hat 2 7 5 -3 6 -2 7 -2 8 -2 9 -4 10 9 12 2 13 -5 14 2 15 -3 16 2 17 -2
~<hau 5 -3 6 -2 7 -2 8 15 9 2 10 -3 11 -2 14 7 16 -3 17 -2 18 -5
~<hav 0 -3 1 10 6 -5 7 -6 15 -2 16 -3 18 11
~<haz 14 11 16 -4 18 -3
~<he> 3 7 4 11 9 -2 10 -2 15 -2 17 -3 18 -7
~<hea 0 2 2 -3 4 -2 5 5 6 -2 7 -7 9 6 11 7 12 -6 13 2 14 3 15 2 16 -3 18 -2
~<hec 16 7 18 -2
~<hed 14 -2 16 5
~<hei 1 -2 9 -2 11 17 13 2 14 -2 18 -3
~<hel 1 -3 4 2 5 -2 7 -2 8 5 9 4 15 -2 16 -3 17 -2 18 9
~<her 0 4 2 6 3 2 4 3 5 6 7 4 8 2 9 -2 10 -6 11 4 12 -2 13 -6 14 -6 15 -4 16 2 17 -3
~<heu 0 2 1 3 5 -2 6 4 7 -3 8 -2 16 -2 18 5
~<hi> 7 6
~<hid 3 12 6 -2 14 -2 16 13 18 -11
~<hie 1 -3 3 2 5 7 7 -2 9 -2 10 -2 12 -2 14 -2 16 4 18 5
~<hig 6 16 11 2 14 -9 15 2 16 -5
~<hil 1 2 3 2 4 3 5 3 10 -2 12 -3
~<him 4 2 5 11 12 -8 16 3 18 -3
~<hin 5 -2 7 -4 8 12 9 -3 10 -3 11 -2 12 3 14 -8 15 3 16 10 17 -2
~<his 0 8 3 6 4 8 7 4 10 -2 13 -4 14 -2 17 -3 18 -7
~<hit 0 14 3 12 6 4 7 -2 9 -2 11 2 14 -4 16 -3 17 -3 18 -13
~<hoc 7 14 9 -8 10 -5 16 9 18 -6
~<hof 1 -2 4 2 6 3 7 -2 14 10 15 3 17 3 18 -9
~<hol 0 -2 5 6 6 7 7 -5 9 -2 12 -2 14 9 15 -3 16 -3 18 -2
~<hom 1 2 3 -2 13 3 16 -2 18 4
~<hop 18 4
~<hos 6 -2 7 3 9 5 18 5
~<hot 1 9 7 -2 9 2 10 -2 11 10 13 2 14 -4 16 -3 18 -3
~<hou 1 -2 5 13 6 4 9 -2 10 -2 12 -2 14 -4 15 -2 16 -4 17 3
~<how 1 7 6 2 9 2 10 -2 13 3 14 -4 16 -2 17 7 18 -8
~<hug 0 2 4 -3 6 2 8 6 10 2 11 -2 16 -2 18 3
~<hum 10 24 14 -5 15 -7 18 -4
~<hun 7 2 9 -2 10 -2 12 -2 16 17 17 3 18 -8
~<hur 3 4 4 -7 9 3 14 3 18 4
~<hus 0 3 3 -5 10 2 11 2 16 -2 18 7
~<hut 0 3 3 2 10 -2 14 -2 16 5 17 -2 18 3
~<hyd 14 -2 15 -4 18 8
~<ich 2 3 9 -2 10 -5 11 -3 14 -4 16 -7 18 19
~<if> 1 5 18 -3
~<ihr 3 -2 10 4 11 2 18 3
~<im> 0 2 2 6 5 -5 6 -2 10 2 12 2 16 6 17 -2 18 -4
~<imm 7 3 9 -4 10 11 11 -2 13 -2 14 -7 15 -2 16 -3 17 2 18 12
~<in> 1 -2 5 2 6 -2 7 6 8 2 9 -3 12 -4 15 -3 16 4 17 2 18 -4
~<inf 5 4 12 -3 18 3
~<inj 4 5 6 -2 13 2 14 -3 16 -2 18 5
~<ins 4 -3 6 -2 7 2 8 13 10 5 16 -5 18 -8
~<int 1 -4 3 9 7 2 8 5 9 -4 10 5 14 -6 15 4 16 3 18 -8
~<is> 3 3 4 3 5 -2 6 2 7 5 9 -4 14 7 15 -2 16 -5 17 -2 18 -9
~<ist 1 -3 2 -2 3 -2 5 2 7 -3 8 -4 9 2 10 4 14 10 15 2 17 -2 18 -6
~<it> 0 2 1 2 2 -3 4 -3 5 -2 6 6 7 -4 10 -4 11 -3 13 -2 15 -2 16 2 17 -3 18 15
~<its 1 6 5 -3 6 8 7 8 8 10 9 -4 10 -3 11 4 13 -2 14 -10 16 -2 17 -3 18 -7
~<ja> 13 2 18 5
~<jah 1 -3 7 -6 14 10 18 5
~<jed 7 -2 8 15 10 -2 15 2 16 -2 17 2 18 -8
~<jem 3 2 5 -3 10 -2 13 -4 14 -2 16 3 18 6
~<jet 6 -4 14 5
~<jun 2 9 7 -2 9 -4 10 -5 18 8
~<jus 3 2 6 9 8 6 14 -5 15 -6 17 -2
~<kab 2 4 6 -2 10 -3 16 6 18 -2
~<kam 1 -2 6 2 14 -2 15 7 17 -3
~<kan 0 2 1 -2 3 3 5 -2 7 8 8 3 9 3 10 -4 11 -2 12 -2 13 -2 14 12 15 -3 16 -5 17 2 18 -7
~<kap 2 -4 6 -3 8 -3 9 4 14 3 15 -2 16 3 18 7
~<kar 1 5 10 -7 16 6 18 -2
~<kat 3 3 18 3
~<kau 7 -2 14 -2 16 5
~<kee 2 -2 4 -2 5 -5 10 -7 11 9 12 2 14 2 15 11 18 -2
~<kei 0 -5 1 -3 6 -3 7 -2 9 5 10 15 11 9 13 7 14 -4 16 -3 17 2 18 -14
~<kel 0 4 3 -2 6 -2 7 9 9 -4 10 7 11 -2 13 -2 14 -4 16 2 18 -3
~<ken 7 2 9 3 16 -2 18 2
~<key 1 -2 8 6 13 2 14 -3 15 -4 18 8
~<kic 3 3
~<kid 7 -5 16 -2 17 8 18 2
~<kil 4 2 14 -3
~<kin 2 2 4 -2 6 -3 8 -2 12 2 16 -3 18 9
~<kit 3 -5 7 6 11 -2 13 -2 14 -2 17 -4 18 15
~<kla 1 8 9 -2 10 -2 14 4 16 -2 18 -3
~<kle 13 2 14 14 16 -2 18 -6
~<kli 0 -2 2 2 4 -3 5 13 13 5 14 -7 15 8 16 -2 18 -6
~<klo 9 29 10 -2 14 -6 18 -10
~<kni 1 8 2 11 3 5 6 -4 14 -3 15 3 16 -2 17 -3 18 -7
~<kno 0 3 6 -2 8 -4 9 5 10 2 11 2 12 -2 13 3 14 -4 15 -3 16 -2 17 -2 18 4
~<kom 5 5 7 8 8 6 10 -3 11 -2 12 2 14 -7 15 -5 16 2 17 -2 18 -2
~<kon 6 4 14 -5 17 -7 18 12
~<kra 13 2 16 -2 18 6
~<kre 12 2 14 -3 18 6
~<kri 17 -3 18 4
~<kuc 1 2 7 3 9 -3 10 -3 18 5
~<kuh 9 -3 13 6 16 9 18 -5
~<kum 0 10 1 -2 11 -2 13 2 14 -2 18 -2
~<kur 2 2 6 -3 9 -3 10 11 14 -5 16 -2 18 8
~<lac 7 5 14 -2 18 3
~<lag 6 4 13 2 14 -2 16 -2 18 6
~<lam 2 11 10 14 12 -6 14 -2 18 -7
~<lan 1 2 12 4 14 -5 16 -5 18 8
~<lar 5 2 6 -2 12 -2 14 -3 16 9
~<las 2 -2 4 -3 5 -4 7 -5 9 -3 11 4 12 6 13 -4 14 4 15 -3 16 4 17 -2 18 6
~<lat 1 -3 5 -3 8 4 9 -6 10 2 15 -2 16 -3 17 3 18 8
~<lau 7 2 9 4 10 -2 13 8 14 -5 15 -2 16 4 18 -5
~<law 6 -6 7 -2 9 13 16 -4
~<lea 2 2 9 12 10 -3 13 2 14 5 15 -2 18 -11
~<leb 13 2 17 -3 18 9
~<lee 9 2 12 4 16 2 18 -4
~<lef 0 -2 1 -4 3 -3 5 -4 6 -4 8 -3 10 5 12 -6 14 -4 16 17 17 -2 18 14
~<lei 0 2 3 2 4 2 6 -5 10 7 11 -2 14 4
~<let 1 -7 5 11 9 -2 12 -2 14 8 15 2 18 -4
~<leu 1 2 7 2 9 -2 10 3
~<lev 7 9 9 4 14 6 15 -2 16 -3 18 -7
~<lic 8 -2 14 -2 16 9 18 -4
~<lie 5 -2 7 -2 9 -2 10 -4 12 3 13 -4 15 -2 16 26 18 -9
~<lif 9 -2 10 -5 12 21 14 3 16 2 17 -3 18 -6
~<lig 1 -6 6 -3 7 -3 9 -2 10 2 11 11 12 6 13 4 14 5 15 -2 16 -5 18 -6
~<lik 0 2 7 2 9 -4 16 -3 18 10
~<lim 6 3 16 -3
~<lin 2 24 5 -2 7 -2 9 -2 10 -6 14 -7 16 -2
~<lit 11 3 12 2
~<liv 3 -2 5 -2 9 3 12 4 14 -3
~<loc 5 6 6 -2 7 -4 8 3 9 -2 10 -2 11 -2 14 8 15 13 16 -3 18 -9
~<lol 14 -3 18 3
~<lon 1 3 14 -2 18 6
~<loo 1 2 2 -3 6 -3 7 -2 10 4 18 6
~<los 9 -2 10 3 11 2 14 9 15 7 16 -7 18 -5
~<lot 4 2 7 -2 14 -8 15 2 16 2 18 6
~<lou 8 -4 10 2 13 4 14 -2 16 -2 17 14 18 -6
~<lov 14 -2 16 -3 17 4 18 7
~<low 16 7 18 -3
~<luf 0 3 1 2 7 -3
~<lyi 4 8 7 -2 14 -5 16 8 18 -3
~<mac 2 4 3 3 9 -3 10 -3 11 -2 13 14 14 -4 15 -2 17 -3 18 -2
~<mai 0 5 6 -2 7 17 8 4 9 4 11 -2 14 -6 16 -3 17 -2 18 -10
~<mak 5 -2 6 3 10 -2 12 5 13 -2 14 -5 15 13 16 4 17 -6 18 -3
~<mal 0 3 7 -3 9 2 11 2
~<man 1 6 2 -2 3 3 4 -2 5 -3 6 -3 7 11 9 -3 10 7 14 -5 15 -3 16 2 17 -4 18 -3
~<mar 0 2 8 5 9 -3 11 -3 16 -2 18 5
~<mat 8 -3 10 -2 14 20 16 -4 17 -2 18 -2
~<may 1 -9 4 -3 5 -2 6 2 14 2 15 -2 18 13
~<me> 0 -2 2 2 5 4 6 9 11 -3 12 -2 14 -5 16 2 18 -2
~<mee 15 -2 18 7
~<meh 3 -2 6 9 7 15 9 -2 10 -2 14 -6 16 -3
~<mei 3 5 6 -2 7 -2 8 3 12 6 14 -6 16 -4 17 4
~<men 3 17 4 -3 14 -2 17 -2
~<mes 9 -3 13 2 16 2 18 2
~<met 0 5 2 -2 5 7 7 -3 9 4 10 2 12 -9 14 -3 15 3
~<mic 3 10 5 3 9 -3 10 -2 11 -2 14 -9 15 15 16 -3 18 -8
~<mie 0 13 13 -6 16 -2 18 2
~<min 0 2 5 4 7 -6 9 -4 10 2 15 3 16 -3 18 7
~<mir 0 3 1 2 2 10 6 -3 7 2 9 -6 10 -4 13 -8 14 -2 15 -2 16 -5 17 -2 18 17
~<mis 1 -3 6 6 8 -3 9 11 10 -3 14 11 15 -5 16 -3 17 -2 18 -3
~<mit 0 -4 1 3 3 2 5 -2 7 -2 8 7 9 2 10 -3 11 -5 12 -2 14 -8 15 -2 18 17
~<mob 5 -2 7 -5 9 6 10 -3 14 -3 15 -2 16 3 17 15
~<mon 1 -2 3 -2 5 -4 6 -4 8 -2 12 9 14 -3 17 -4 18 16
~<mor 3 -2 4 -3 5 -4 6 -2 7 -4 9 5 14 5 15 -2 16 -7 18 11
~<mos 14 20 18 -11
~<mot 3 -3 11 2 12 5
~<mov 9 -2 12 3 14 4 18 2
~<muc 1 8 9 3 12 -4 14 -3 15 4
~<muh 11 2 18 2
~<mul 1 6 9 -3 16 8 18 -4
~<mus 0 -2 5 -2 6 2 9 5 10 -2 12 3 13 2 14 17 15 -2 16 -3 17 8 18 -23
~<mut 12 10 16 -3 18 -4
~<my> 0 2 4 6 5 4 6 2 7 -2 9 -4 10 -4 11 -2 13 2 14 -5 15 -2 16 -3 17 -5 18 13
~<nac 0 3 3 -2 4 -3 6 2 7 -4 9 5 10 -2 13 -2 16 -4 17 16 18 -4
~<nas 7 -3 9 3 14 5
~<nea 4 -6 14 4 16 -3 18 7
~<neb 5 -5 7 -2 8 -3 9 -2 14 4 17 7
~<nee 0 -2 2 -3 3 -2 5 -2 7 -2 8 2 9 13 10 3 14 7 17 -2 18 -8
~<nei 1 -9 5 -3 7 2 9 2 10 -2 14 -6 15 -4 17 12 18 9
~<net 5 -5 14 3 18 4
~<neu 1 -2 4 -3 5 -4 6 -3 9 -2 12 4 15 3 16 -6 18 20
~<nev 7 -2 9 -2 14 5 15 2 16 -2 18 6
~<new 5 -2 6 -2 7 -3 10 2 11 -2 12 -9 13 -2 14 9 15 8 16 -3 18 9
~<nex 1 7 14 -4 16 3 18 3
~<nic 2 -2 5 3 6 -2 7 -2 9 3 11 4 12 2 13 5 14 -3 15 -4 16 -2 17 -2
~<nie 1 -2 2 3 9 -2 18 6
~<nig 1 -5 5 -2 7 -3 9 4 10 12 11 -3 12 -2 13 -2 14 -7 15 -6 17 26 18 -12
~<nin 7 -4 9 4 12 2 17 2 18 -2
~<no> 0 -2 1 -2 5 5 6 -2 7 -2 8 3 9 11 11 13 12 -2 14 -6 15 2 16 -6 17 -3 18 -9
~<nob 14 3 18 2
~<noc 3 -2 5 2 6 4 7 -3 10 6 11 -2 14 -2 15 -2 18 9
~<noi 12 5 18 -2
~<not 0 -3 1 2 3 -2 4 8 5 -8 10 10 14 -3 15 -2 16 3 17 -2
~<now 3 19 7 -6 8 -4 9 3 16 -2 18 -3
~<num 5 2 7 3 9 -3 10 2 12 -3 14 2 16 -7 18 11
~<nur 0 -2 6 5 9 -3 10 -2 11 2 13 3 14 10 16 -3 17 2 18 -10
~<obe 1 2 6 3 14 -2
~<obw 9 2
~<odd 3 -2 7 -3 9 12 10 2 18 -2
~<of> 1 7 6 -3 7 -7 8 -2 9 2 10 -4 14 5 15 2 16 4 17 -2 18 2
~<off 0 7 1 -2 2 10 4 -2 5 -2 8 12 9 -2 13 -5 14 -7 15 -3 16 -5 17 2 18 3
~<oft 9 3 16 -2
~<ohn 8 17 9 -2 14 -2 15 6 16 -2 18 -12
~<oil 0 -3 7 -2 14 -6 16 23 18 -3
~<oka 12 -4 15 5 18 2
~<ol> 17 -8 18 11
~<old 1 5 5 5 12 -5 14 -7 16 9 18 -4
~<on> 1 2 4 -2 5 2 7 -3 8 -2 9 2 11 -2 13 -2 14 -4 16 4 18 7
~<one 1 -2 3 13 5 5 6 8 7 -5 8 13 9 3 10 -3 14 -10 15 -2 16 -3 17 -3 18 -9
~<onl 2 -3 5 -4 6 4 7 -4 9 -2 11 9 12 4
~<ont 13 3 18 5
~<onw 6 2
~<ope 5 -3 8 10 9 -2 14 6 15 -5 16 -5 17 -2 18 2
~<opp 3 -3 12 2 18 4
~<or> 0 -3 3 -8 8 4 11 3 15 -3 18 12
~<ora 1 15 10 -2 16 -6 18 -2
~<org 16 2 18 4
~<oth 5 8 17 3 18 -2
~<our 3 2 5 -2 6 -6 7 2 8 -3 9 2 12 -7 14 3 15 9 17 -3 18 9
~<out 0 2 1 3 2 -2 3 2 4 -2 5 6 6 4 9 -2 10 -2 11 4 12 3 14 -8 15 11 16 -4 17 -3 18 -10
~<ove 1 2 2 5 5 -3 6 13 7 3 9 -5 11 -3 12 2 14 -3 16 5 17 -2 18 -10
~<pai 3 -2 4 2 14 4 16 -2 18 3
~<pak 9 2 16 -6 18 8
~<pan 1 20 6 8 14 -8 18 -11
~<pap 6 4 8 2 14 -2 15 2 16 4 18 -3
~<par 1 -5 2 -2 5 -3 6 -3 7 2 8 -2 9 -2 10 10 11 -3 12 -2 13 -2 14 2 15 6 16 7 17 -7 18 5
~<pas 1 3 6 4 7 -2 9 3 14 -5 16 -3 18 3
~<pat 2 6 4 -4 6 -4 7 -2 9 5 10 -4 14 6 16 3 18 -2
~<pav 7 -2 9 2 14 8 18 -4
~<pay 0 -3 7 -3 14 -3 16 3 18 11
~<peo 14 7 15 -2
~<per 18 2
~<pfl 9 -2 14 15 18 -5
~<pfu 7 -3 9 4
~<pho 1 -3 4 -3 5 6 9 -3 10 -2 11 -2 14 -5 17 -2 18 17
~<pie 1 -3 13 3 14 -3 15 2 16 5
~<pig 7 -2 16 8 18 -3
~<pil 6 -3 10 -12 11 18 16 7 18 -4
~<pip 0 8 2 -2 7 3 9 8 10 -2 17 -2 18 -7
~<pit 6 -3 10 20 14 -2 15 -2 18 -8
~<pla 3 -3 6 -4 7 -3 9 3 11 -2 12 -2 14 4 16 5 18 7
~<ple 2 -2 4 -4 5 4 6 -2 7 -2 8 -3 9 5 11 -2 14 2 17 2 18 8
~<plo 7 5 14 -2 18 3
~<plu 5 -5 7 -2 10 8 14 -2 18 3
~<pol 2 -3 6 4 12 3 15 2 16 -4 18 2
~<pop 6 8 14 -2 18 -2
~<pos 2 3 16 2 18 2
~<pot 4 -3 8 -2 14 18 16 -3
~<pou 0 2 7 -15 10 2 18 12
~<pow 2 24 3 -2 9 -2 10 2 14 -5 16 -2 18 -7
~<pra 6 8 9 -3 14 -5 15 7 16 -4 18 2
~<pre 5 4 6 -2 9 2 11 2 12 -5 15 -2 16 -2 17 2 18 3
~<pri 2 -2 6 -2 18 5
~<pro 2 11 5 -4 6 4 8 -4 10 -2 12 5 13 -9 14 7
~<pru 6 7 10 -5 14 11 16 -4 18 -4
~<pub 6 5 14 -3 18 3
~<pud 7 -2 14 -3 16 13 18 -6
~<pul 4 2
~<pus 8 25 15 -6 16 -3 18 -7
~<put 4 -3 5 -2 6 2 7 -2 10 9 12 6 15 -2 16 -4 18 -2
~<qua 1 3 2 2 5 5 12 -3 16 -3
~<qui 16 10 18 -4
~<rab 0 3 3 2 10 -2 14 -2 16 5 17 -2 18 3
~<rad 6 3 7 2 9 2 11 13 14 -5 16 -3 18 -5
~<rai 2 4 4 -3 6 11 7 -2 10 -2 14 15 15 -2 16 -3 18 -8
~<ran 0 4 9 -2 10 2 14 2 16 -2
~<ras 4 -2 18 5
~<rat 7 -2 9 3 14 -2 16 10 18 -4
~<rau 1 7 5 3 7 -2 8 -2 12 -2 14 -3 15 8
~<rea 0 -2 2 2 4 4 5 12 6 -2 7 -2 9 -2 10 5 15 -2 17 -2 18 -8
~<reb 3 -2
~<rec 0 2 4 3 10 -2 14 -3 17 -2 18 6
~<ref 3 -6 18 8
~<reg 5 3 6 4 8 -2 9 9 12 -2 16 -5
~<rei 6 10 14 -4 16 4 18 -2
~<rem 6 2 14 2 16 -3 18 4
~<rep 1 -3 2 -3 8 2 9 9 11 -2 12 2 14 7 16 -3 18 -3
~<res 4 11 5 -4 9 -2 10 5 11 -2 12 3 13 2 14 -4 15 -2 18 -2
~<ric 1 -3 6 2 7 -5 8 -2 9 6 12 3 16 -2 18 6
~<rie 0 5 1 2 7 -2 9 2 10 -2 13 4 18 -4
~<rig 3 19 6 4 8 -5 14 -3 15 -2 16 -5
~<rin 1 -2 9 2 13 2 14 -2 15 -4 16 -3 18 14
~<ris 7 10 9 -8 14 8 16 -2 18 -3
~<riv 7 -10 9 -3 13 3 18 14
~<roa 0 2 2 5 4 3 6 4 9 -3 10 -3 14 7 15 -2 18 -8
~<roh 0 -2 7 -3 9 9 12 2
~<rol 16 -2 18 6
~<roo 1 3 3 -2 5 -2 6 -3 9 -3 11 -4 13 2 14 8 15 -2 16 -2 17 -3 18 6
~<rot 2 -3 10 -2 15 6 16 7 18 -2
~<rou 6 -2 14 4
~<rub 6 -3 16 12 18 -2
~<ruc 11 -2 14 2 16 2 18 4
~<ruh 17 8 18 -5
~<run 6 3 7 2 9 4 10 -2 11 -2 15 -2 16 -3 17 4
~<rus 14 7 18 -2
~<saf 14 2 18 3
~<sai 1 -2 2 3 3 -2 6 2 13 2 14 -3 17 -2
~<sam 6 -2 7 -3 9 3 13 4 18 3
~<sas 5 -5 14 3 18 4
~<sat 6 2 9 5 10 -4 11 2 14 -3 18 3
~<saw 4 -5 14 2 18 8
~<say 3 4 4 2 7 5 14 -3 15 2 16 -2 18 -3
~<sch 2 -2 3 -2 5 -3 7 -3 8 6 9 -2 10 -2 11 -2 14 12 17 4 18 -3
~<sco 15 2 16 -3 18 6
~<scr 4 6 5 3 6 7 12 10 14 -4 16 -3 18 -13
~<sec 2 3 9 -3 16 -2 18 7
~<see 1 3 2 5 3 -3 5 4 7 4 8 -2 9 -2 10 -5 11 -2 14 4 15 -2 16 -4 17 -5 18 8
~<seh 6 -5 9 -2 10 -4 12 2 16 5 18 11
~<sei 3 2 4 -2 7 -4 8 -2 10 -3 11 -2 12 6 14 -4 15 -2 16 12 17 -2
~<sen 2 -2 5 2 6 -2 12 -2 18 8
~<sep 7 2
~<ser 11 3
~<sev 9 -2 14 8 16 -2 18 -3
~<sew 9 14 14 -3 18 -4
~<sha 12 8
~<she 1 4 3 -3 4 9 14 -5 15 17 16 -2 17 -7 18 -7
~<sho 3 -4 7 2 8 -2 9 6 10 -2 14 -7 15 -2 16 -3 17 8 18 5
~<shu 5 10 8 2 16 -2 17 7 18 -9
~<sic 0 5 1 -3 6 8 7 -2 9 4 11 2 14 4 15 -2 16 -2 18 -11
~<sid 5 2 7 -9 9 12 10 -2 16 10 18 -5
~<sie 0 6 1 10 3 2 4 2 7 5 10 -2 14 -6 15 -2 16 -4 17 -3 18 -2
~<sig 3 -2 4 -3 9 -3 10 10 14 15 15 -3 16 8 17 -2 18 -11
~<sin 0 -2 5 -3 6 -3 9 7 10 2 16 -2 17 -3 18 5
~<sit 3 2 7 2 12 -2 18 4
~<six 3 -2 5 -7 12 5 17 3 18 6
~<sla 5 2 6 16 9 -2 10 -2 14 8 15 -2 16 -5 17 5 18 -12
~<sle 0 2 17 -7 18 6
~<sli 4 7 7 -2 9 -4 11 2 14 7 16 2 18 -6
~<slo 10 3 12 2
~<sma 1 -4 6 -2 8 3 14 5 16 -2 18 2
~<sme 0 5 9 -2 11 2 13 2 16 7 18 -6
~<smo 1 -3 2 -2 4 -2 13 -2 14 -2 15 10 16 8
~<so> 4 -2 6 -3 8 -3 9 3 10 -2 11 5 12 -3 14 -5 15 -2 16 2 17 3 18 8
~<soa 7 4 9 -3
~<soc 1 -2 10 11 18 -3
~<sof 2 2 8 -3 14 -5 16 16 18 -5
~<sol 1 -9 10 2 17 -3 18 12
~<som 3 3 5 -3 6 -4 7 -3 8 -2 9 -2 12 -3 14 -2 15 4 16 8 17 5
~<son 3 -4 4 -2 6 -7 9 -2 14 -2 17 13 18 9
~<soo 11 2 14 -2 16 2 18 4
~<sor 6 2 8 2 14 2 16 -2
~<sou 0 2 10 2 14 -2 15 9 16 -2 18 -4
~<spa 2 7 4 -2 8 2 14 -2 16 -2 18 5
~<spe 6 -2 11 2 14 -2 15 5 16 7 18 -5
~<spi 0 6 5 -6 10 -2 12 -2 13 2 14 3 15 -2 16 18 18 -12
~<spl 6 9 7 -10 9 11 14 -2 18 -2
~<spr 0 -2 6 -2 7 -6 9 12 13 4 15 3 16 -2 18 -6
~<spu 7 2 9 5 13 4 14 -2 18 -4
~<squ 7 3 9 -3 14 8 18 -3
~<sta 0 -2 1 3 4 -3 6 5 10 2 13 5 14 -6 15 -3 17 -2 18 2
~<ste 1 4 4 -2 6 2 7 4 8 -2 12 2 13 -2 14 -2 15 -3 16 3 18 5
~<sti 1 9 2 -2 6 -2 7 -5 9 3 14 2 16 4 17 -2 18 -3
~<sto 0 -3 1 6 2 -2 5 -2 7 7 10 12 12 3 13 6 14 -7 15 -2 17 -2 18 -14
~<str 3 5 4 2 6 2 8 11 10 -2 11 -2 14 -9 15 -2 16 8 17 -2 18 -6
~<stu 2 -2 4 3 5 -3 6 8 10 -3 16 -2 17 4
~<sud 12 2 18 3
~<sun 9 9 14 5 18 -5
~<sup 0 -2 7 -4 9 4 16 2 18 3
~<sur 1 8 6 -5 14 4 18 -6
~<sus 8 2 14 -2 15 3 18 3
~<swe 0 8 4 9 14 -3 18 -7
~<swi 7 2
~<tab 5 3 7 2 9 -2 12 -2
~<tag 0 7 7 -2 14 -3 16 17 17 -2 18 -13
~<tak 9 2 10 -5 11 -2 13 11 14 12 15 -2 16 -4 17 -2
~<tal 6 2
~<tan 0 -3 7 2 9 -2 14 2 18 4
~<tap 2 3 7 -4 9 16 11 -2 13 -3 18 -4
~<tas 5 -2 7 -5 9 18 12 -7
~<tax 4 2 15 2
~<tea 3 2 9 2 14 -2 16 2 17 -2 18 3
~<tel 4 -4 6 2 13 4 18 4
~<ten 0 2 7 -16 10 2 12 2 18 11
~<ter 1 -10 3 -3 6 -4 14 2 15 -2 16 -3 18 24
~<tes 12 -4 15 10
~<tha 1 -3 2 -2 3 -2 7 9 11 -3 12 -3 14 -6 18 14
~<the 9 -2 14 3 15 -2 16 2
~<thi 4 5 5 8 11 -3 12 -3 14 -6 16 -4 17 -2 18 9
~<tho 0 5 9 2 13 -3
~<thr 1 -2 2 2 4 5 7 6 8 3 9 -5 14 -6 17 -3 18 4
~<tie 6 -6 7 14 9 -3 14 2 16 5 18 -8
~<til 6 -7 14 12 16 -2 17 2
~<tim 6 -2 10 4 11 -2 12 -3 14 -3 16 -4 18 13
~<tis 18 2
~<to> 1 3 4 3 5 -2 9 2 10 -2 14 -3 15 -2 18 10
~<toc 3 2 9 2 16 2
~<tod 5 22 6 2 14 -6 18 -8
~<toi 9 9 18 -3
~<tol 14 4 16 -2
~<tom 1 -2 2 2 6 2 8 5 13 3 14 -2 15 -3 17 -2
~<too 11 4 14 -2 17 -2 18 2
~<top 1 3 6 -5 14 2 15 12 16 -2 18 -3
~<tou 2 5 10 -2
~<tow 6 3 7 4 9 -2
~<tra 1 3 6 2 7 -3 10 10 12 3 14 -4 15 -6 18 3
~<tre 0 -2 1 8 6 4 9 -4 10 -2 11 -2 12 -2 13 -2 14 4 15 -2 16 6
~<tri 0 8 2 -2 3 11 9 -2 10 6 13 -3 14 18 15 -2 16 -7 17 -2 18 -17
~<tro 9 2 13 3 18 -2
~<tru 14 -2 15 -4 18 8
~<tur 3 6 6 -2 7 6 8 2 10 -2 17 3 18 -7
~<tv> 2 -4 10 7
~<twi 5 -5 12 5 16 3
~<two 0 2 3 13 7 -2 10 -2 11 -2 14 -2 16 -3 17 -4 18 2
~<ube 6 11 7 -3 9 4 10 -2 14 -4 16 -2 17 4 18 -4
~<uhr 16 -3 17 2 18 6
~<um> 4 -3 6 6 16 2 17 -2
~<umg 14 15 16 -2 18 -8
~<ums 17 -3 18 4
~<umz 15 -2 18 5
~<und 2 5 3 2 5 -3 6 6 7 6 8 -2 9 -3 10 -2 11 -3 13 -2 14 -3 15 -2 16 2 18 -5
~<unf 12 2 14 -3 18 6
~<unl 15 20 18 -15
~<unr 12 3 13 2 14 -3 16 -2 18 7
~<uns 5 2 6 2 7 9 9 4 11 -2 12 -4 14 -9 15 -2 16 4 17 2 18 -3
~<unt 1 4 5 -2 6 -2 7 3 8 12 11 -2 14 -4 17 3 18 -5
~<unu 12 2 14 -3 18 6
~<up> 1 23 2 -2 4 4 5 -2 6 8 7 14 9 -6 10 -5 11 -2 12 5 13 3 14 -9 16 -11 17 -2 18 -13
~<ups 3 5 14 -2 17 14 18 -8
~<urg 0 -3 11 2 18 6
~<us> 1 -2 3 3 4 -4 5 9 6 5 8 -2 10 -2 15 -2 16 -2 17 5 18 -6
~<use 2 -2 5 -4 10 9 11 3 12 -8 13 -3 18 10
~<val 7 3 11 3 18 -2
~<ver 0 -3 1 -3 2 6 5 -3 6 -2 7 -4 9 2 10 3 12 -2 14 -3 15 7 16 5 17 -3 18 2
~<vie 1 5 7 -9 9 -4 11 -2 13 3 14 -4 15 -2 17 -3 18 19
~<vol 16 4 17 15 18 -14
~<vom 1 -3 6 11 7 -5 10 8 14 -5 18 3
~<von 4 3 5 2 7 5 9 -6 14 -3 16 7 17 3 18 -6
~<vor 1 7 3 -2 5 -2 6 7 7 -5 14 4 15 -2 16 3 17 -3 18 -2
~<wac 6 -4 9 13 16 3
~<wal 1 2 8 11 9 -3 14 2 15 -2 16 9 17 -2 18 -7
~<wan 3 -2 5 -5 6 3 7 7 9 -2 10 -2 14 3 16 -3
~<war 1 -4 2 -2 4 2 5 -2 7 -2 8 -2 9 -7 10 3 11 8 13 2 14 -2 16 -3 17 -3 18 14
~<was 6 -2 7 3 9 7 10 -3 12 2 13 3 14 -5 15 -3 16 6 17 -3
~<wat 2 -2 6 -2 7 7 9 15 10 -2 11 5 14 -3 16 -5 17 3 18 -10
~<way 1 -3 6 15 8 -2 9 2 10 -3 14 -3 16 -2 18 3
~<we> 0 -2 3 -2 6 -2 7 4 9 2 10 -2 11 4 12 -3 14 -2 15 2 17 -3 18 8
~<wea 3 -2 9 -2 11 8 14 -2 16 -2 18 4
~<web 2 2 6 -2 18 5
~<wed 6 5 12 2 14 -2 18 2
~<wee 11 -2 14 3 15 -2 17 5
~<weg 1 -3 6 -2 12 -2 14 -5 16 5 17 4 18 10
~<wei 0 2 6 -3 7 2 9 -2 10 2 12 -3 14 -4 16 6 18 6
~<wel 1 5 5 3 6 -2 8 2 10 -2 12 -3 14 -2 16 -4 18 7
~<wen 1 11 2 7 7 -4 14 -3 15 -2 16 -2
~<wer 1 -5 9 2 10 2 12 -2 13 -2 14 7 15 4 16 -3 17 8 18 -7
~<wet 6 -2 7 -2 10 -2 14 16 15 -2
~<wha 0 -2 5 2 7 4 8 -2 12 -4 16 3 17 -2 18 10
~<whe 2 2 4 -3 5 -2 6 2 7 -3 10 7 11 -2 12 3 13 -4 15 8 16 -4 18 -4
~<whi 0 -2 1 2 4 2 9 -4 10 10 16 2 18 -3
~<who 1 -8 4 2 7 -2 9 2 13 2 14 -5 16 5 18 11
~<why 16 4 18 4
~<wie 0 15 1 -2 5 -2 7 -3 11 3 13 -6 14 -6 15 -2 16 5 17 -2 18 3
~<wif 1 -2 3 2 4 10 18 -5
~<wil 1 3 3 2 4 -2 9 2 10 -2 13 2 15 -2 16 -3 17 -6 18 8
~<win 1 -4 2 -2 3 2 6 8 14 5
~<wir 6 -4 7 6 9 -2 11 -4 13 2 14 2 16 -4 17 2 18 5
~<wit 0 -3 5 -3 6 -4 9 -3 12 2 14 3 17 7 18 7
~<woc 9 8 12 2 14 -2 16 3 18 -4
~<woh 0 3 1 2 3 -2 5 2 8 5 11 9 13 -2 14 -6 15 -3 16 -2 17 -2 18 -4
~<wok 4 3 14 -2 18 5
~<wol 1 2 10 2
~<won 7 2 8 -2 13 5 14 13 16 -5 18 -5
~<wor 0 -3 3 -2 5 -6 6 -3 7 -2 9 5 10 14 12 3 17 -4 18 4
~<wou 1 -4 4 -3 7 -3 12 2 13 2 16 -2 18 11
~<wri 10 2 18 2
~<wro 6 -2 10 -2 12 4 14 5 18 2
~<wur 1 -4 3 2 5 -4 6 -3 8 9 9 -3 10 -2 14 11 15 -4 16 3 17 -2 18 2
~<www 16 2 18 4
~<yar 2 8 7 14 10 -7 14 -5 15 -2 16 -3 17 12 18 -11
~<yea 3 -2 7 -8 14 6 18 5
~<yel 0 14 7 -2 9 -2 18 -4
~<yes 5 3 12 2 14 -2 18 5
~<yet 18 4
~<you 2 5 3 -2 4 3 7 -9 8 2 9 -3 10 -3 12 -4 14 -5 18 15
~<zah 0 2 1 -5 7 -2 9 2 10 2 14 -7 18 10
~<zau 2 -4 7 -2 9 2 14 6
~<zeh 7 4 9 -2 14 3 18 -2
~<zei 1 2 3 -2 7 3 11 4 13 3 14 -4 17 -3 18 4
~<zie 6 15 9 -3 13 2 14 -4 16 2 18 -8
~<zim 3 2 6 3 8 -4 14 3 18 3
~<zis 0 4 18 -2
~<zu> 5 -3 7 3 8 -2 10 4 14 2 15 -2 18 8
~<zuf 7 -2 9 2 18 3
~<zug 5 6 6 -2 7 -3 9 7 14 -5
~<zum 6 2 14 -3 18 6
~<zun 0 -2 1 -3 9 -2 11 18 13 9 14 -2 16 -2 18 -10
~<zur 6 -3 7 2 9 -2 12 -2 14 -2 16 3 18 7
~<zus 9 -2 13 2 15 -2 17 -2 18 8
~<zwe 5 7 7 -5 10 3 14 2 16 2 18 -6
~<zwi 5 7 7 2 9 -2 16 -7 18 8
~<ава 6 -3 7 4 9 7 11 -2 14 4 16 -2 18 -5
~<авт 4 -3 5 -2 6 3 10 2 13 -3 14 -2 15 2 18 8
~<аж> 2 18 10 -3 13 -7 18 2
~<акт 7 -8 9 9 14 2
~<але 2 -3 9 2 11 4
~<асф 14 7 18 -2
~<баб 1 2 5 2 8 -2 11 -2 12 4
~<баг 7 -2 9 -3 10 -2 11 -3 14 9 16 3 17 -2
~<бал 1 2 4 11 9 -3 13 -2 16 2 18 -2
~<бат 1 -2 4 2 11 8 15 2 17 -2 18 -2
~<бач 7 -2 9 4
~<без 8 5 9 10 14 -4 15 -2 18 -2
~<бет 14 5 18 2
~<бо> 18 5
~<бок 1 3 10 -2 14 -2 16 3 18 3
~<бор 3 -3 11 2 18 6
~<боя 7 2 9 -3 18 2
~<бру 7 -4 12 3 16 4
~<буд 5 -2 7 -2 9 5 11 -3 14 -5 15 -2 16 4 17 -3 18 9
~<бул 18 9
~<бур 6 3
~<бют 3 4 17 -2
~<бє> 2 -2 3 2 7 25 9 -8 13 2 14 -2 18 -11
~<біг 6 5 8 -3 17 3
~<біж 7 2
~<біл 0 4 4 3 5 -3 6 -2 8 -2 10 7 11 -3 12 -6 14 6 16 -3 18 4
~<важ 0 3 9 2 10 14 14 -6 16 -2
~<вал 1 31 14 -5 15 -2 16 -2 17 -2 18 -9
~<ван 5 2 8 -2 10 3 12 5 14 4 16 -2 18 -7
~<вас 3 2 10 -2 18 6
~<ваш 18 4
~<вві 11 6
~<вдо 1 -2 8 2 9 -2 10 2 14 -4 17 2 18 8
~<вдя 7 2 18 3
~<вел 6 3 7 -2 14 -2 15 7 18 -2
~<вес 7 -4 9 4 11 -3 13 -2 17 11 18 -2
~<веч 10 3 14 -2 18 3
~<вже 5 8 7 5 11 7 14 -5 15 -2 16 -2 17 -2 18 -3
~<вжи 16 -4 18 9
~<виб 5 3 9 -2 10 10 13 -3 14 20 16 -2 18 -20
~<вив 1 -3 11 -3 16 15 18 -5
~<вии 5 3 12 -2 18 2
~<вик 6 -3 12 7 16 2 18 -2
~<вим 2 -2 6 -3 10 12 12 4 14 -3 18 -2
~<вин 6 -3 16 2 18 5
~<вип 4 24 5 4 6 -3 9 2 10 -2 14 -7 16 -2 18 -9
~<вир 1 -3 10 2 18 4
~<вис 5 13 6 -9 9 2 16 9 18 -10
~<вит 0 2 5 9 12 -3 13 6 18 -6
~<вих 17 9 18 -2
~<вкл 14 17 18 -8
~<вми 10 3 11 2 13 2
~<вно 17 8 18 -5
~<вог 1 4 14 -2 15 17 18 -11
~<вод 7 5 9 24 14 -4 15 -2 17 -2 18 -11
~<вон 3 5 4 2 5 2 12 -2 14 -3 16 -2 17 -5 18 7
~<вос 2 2 3 3 6 -3
~<впа 4 2 6 3 14 -4 16 -2 18 5
~<все 1 18 5 -4 9 5 10 -4 12 3 14 -4 15 -2 16 -4 17 -2
~<вст 0 -2 7 20 10 -2 15 2 16 -2 17 -2 18 -5
~<всь 3 2 9 4 10 -2 11 -2 18 4
~<всі 2 -2 9 -2 11 2 14 2 18 2
~<вхо 6 3 14 -5 18 6
~<вхі 14 7 17 2 18 -4
~<від 0 7 1 -3 2 4 4 -3 7 3 8 -3 9 6 10 -4 11 -5 12 -3 13 -2 14 3 17 -2
~<віз 10 -2 14 21 16 -2 18 -7
~<віи 6 2 9 -3 13 2 18 6
~<вік 1 10 3 -2 4 8 14 -3 15 -2 16 -2
~<він 3 2 4 12 5 9 7 -2 9 -3 10 -2 12 -6 15 -2 16 -2 18 2
~<віт 3 -2 5 3 8 2 15 -2 16 -2 18 7
~<газ 0 9 2 -2 6 -3 9 -2 10 -2 14 6 18 3
~<ган 16 5 18 2
~<гар 8 3 9 6 10 -2 11 13 13 -2 14 -4 16 -2 18 -4
~<гер 18 4
~<гли 14 3 18 2
~<гна 5 3 18 4
~<гов 4 2 9 12 11 -3 12 5 18 -7
~<год 5 26 7 2 9 -2 12 -8 14 -2 18 -7
~<гол 0 3 6 11 9 -3 11 -2 14 -5
~<гор 1 5 3 -4 7 3 9 8 11 -2 13 5 14 -4 17 -2 18 -3
~<грі 11 2
~<гуд 9 14 12 3 13 4 14 -3 18 -9
~<гул 1 2 9 2 18 2
~<гіл 6 5 11 -3 14 -7 16 9
~<дад 7 -5 9 17 11 -3 18 -5
~<дат 1 -2 9 3 10 2 15 3 18 -3
~<дах 6 14 7 3 9 -2 15 -2 18 -4
~<две 1 6 5 3 6 -2 7 -2 8 6 9 -3 10 -3 11 -2 12 -2 15 9 16 -2 17 3 18 -8
~<дво 1 -4 6 -2 7 15 9 -3 10 3 11 -2 12 -2 13 -2 14 4 15 11 16 5 17 -2 18 -15
~<дві 8 3 11 -3 14 24 16 2 18 -15
~<де> 1 -14 2 -3 9 -2 14 3 18 19
~<ден 2 2 9 -3 14 -4 15 2 17 11 18 -4
~<дер 10 3 11 -2 14 7 16 -12 18 6
~<дес 9 3 15 2
~<дзв 15 6
~<див 0 3 6 2 14 -3 18 7
~<дим 1 3 15 3 16 3 18 -2
~<дис 9 7 11 -2 12 5 18 -3
~<дит 0 5 1 2 4 2 5 2 11 -3 14 -5
~<дих 0 3 1 8 9 2 16 -3 18 -3
~<дня 0 2 10 3 13 -2 18 3
~<до> 2 2 6 -3 7 3 9 -4 14 4 15 -3 16 -6 18 13
~<доб 0 2 2 2 8 -2 10 2 13 -2 14 -4 16 -2 18 7
~<дов 0 2 5 -2 7 -2 10 -2 12 2 14 -2 18 10
~<дод 14 5 16 -2 18 8
~<док 9 -2 12 -2 14 7 16 -2 18 4
~<дол 6 3 7 -3 13 2 18 4
~<дом 2 -4 9 12 11 -2 14 -2 15 11 16 6 18 -12
~<дон 2 2 3 2 5 2 6 -2 12 -2 18 3
~<доп 9 2 12 -2 13 -2 14 -4 16 4 18 5
~<дор 6 -5 9 -3 10 8 14 18 15 -2 16 10 18 -15
~<дос 1 -3 9 2 12 4 16 -3 18 4
~<дощ 7 17 14 -4 18 -3
~<дру 3 5 9 -2 12 3 14 -2 17 -5 18 5
~<дуж 7 -5 11 2 14 -4 16 4 17 3 18 3
~<душ 9 23 14 -5 18 -10
~<дяк 5 -2 8 4 13 -3 14 -7 15 -2 17 -2 18 16
~<дід 18 3
~<діл 0 2 3 -2 4 2 17 -2 18 4
~<діт 6 4 14 -2 16 -4 17 2 18 5
~<еле 9 -2 10 13 11 2 18 -7
~<жек 1 3 7 2 16 -4
~<жив 15 2 18 2
~<жод 10 3
~<жін 4 3
~<за> 0 -3 1 2 2 -2 9 -6 10 -2 11 3 14 -2 16 -2 17 -2 18 17
~<заб 5 -5 12 -5 16 -4 18 15
~<зав 6 7 8 -2 9 -4 10 5 15 -2 16 3 17 -2 18 3
~<заг 0 4 1 3 2 2 7 -2 9 -2 10 -2 13 -2 14 -2 15 4 16 3 17 -2
~<заз 7 2 18 3
~<заи 8 4 14 -2 17 2 18 2
~<зак 3 -4 5 3 6 -3 12 -2 14 2 15 -3 18 9
~<зал 2 2 6 9 7 -3 9 5 14 -2 18 -4
~<зам 5 3 8 12 11 -2 14 -8 15 7 16 -3 18 -8
~<зап 2 -3 5 -3 10 5 11 4 12 7 14 -5 15 2 16 4 17 -2 18 -7
~<зас 3 -4 5 7 7 -9 9 7 10 2 14 7 15 -2
~<зат 14 6 18 -2
~<зах 5 11 9 -2 14 -3 16 -4 18 2
~<зач 8 -2 14 10 15 -2 17 -2 18 2
~<зая 0 3 3 -2 11 2 14 -3 18 5
~<зби 7 4 9 12 14 -4 18 -6
~<збо 7 3 9 -2 18 8
~<зве 3 2 6 -3 7 4 9 -3 10 -2 14 -3 15 -2 16 -3 17 13
~<зви 2 2 6 -5 16 4
~<здр 7 -2 14 5 18 2
~<зла 5 -4 9 2 12 2 13 4 14 4 15 3 16 -3 18 -4
~<зли 7 -3 9 8 13 3 16 -4
~<змо 0 3 7 -2 8 -2 10 -3 14 -4 18 15
~<змі 7 2 12 -2 14 -3 15 16 17 -2 18 -6
~<зна 14 9 16 -2 18 3
~<зно 0 2 3 -2 14 -4 16 -2 17 -3 18 11
~<зро 0 -2 6 -3 9 -2 10 -2 11 4 12 4 17 -2 18 11
~<зуп 3 2 4 2 12 2 14 -2
~<зі> 7 9 8 2 9 2 14 -4 18 -2
~<зір 7 6 8 5 9 -5 14 -5
~<иде 1 3 3 2 13 2 18 2
~<иог 1 -3 7 2 9 -3 12 2 16 3 18 2
~<ишл 18 4
~<каб 2 7 5 15 10 6 12 -4 14 -2 16 -6 18 -8
~<каз 18 4
~<кал 7 -2 9 15 14 -2 16 -2 17 2 18 -5
~<кам 14 4 15 4 18 -4
~<кан 7 3 9 6 16 -5
~<кап 12 2 14 7 18 -6
~<ква 0 5 7 -3 8 9 9 4 10 -3 14 3 17 2 18 -5
~<кви 11 2 14 4 16 -3 18 3
~<кві 3 -5 17 -3 18 14
~<кин 6 6 8 -3 18 3
~<клу 1 27 6 -6 14 9 15 -2 17 -2 18 -13
~<клю 8 3 14 -2 15 12 18 -7
~<кни 10 2 18 3
~<кно 5 -2 12 9 16 -4 18 -2
~<кож 1 2 9 2 18 2
~<кол 0 2 2 3 4 -4 7 -7 9 13 10 2 11 -2 13 -4 15 -2 16 -2 18 5
~<ком 7 5 9 -3 13 2 14 -4 16 4
~<кон 1 -7 2 -3 13 9 14 -2 16 9 18 2
~<кор 1 21 7 2 9 -4 10 5 14 -2 16 -3 18 -9
~<кот 0 16 9 -2 11 6 12 -2 18 -9
~<кра 7 2 9 4 14 4 18 -2
~<кри 3 3 4 2 5 4 9 -2 10 -2 12 -3 14 -3 17 10 18 -2
~<кро 4 5
~<кул 18 3
~<кух 0 2 6 -2 7 3 18 3
~<кущ 1 2 6 -2 10 4 14 -2 16 -7 18 8
~<кіл 14 3
~<кім 7 10 9 -2 14 -3
~<кіо 14 -2 18 8
~<лам 3 2 10 19 12 -2 14 -2 17 -2 18 -6
~<лас 9 3 10 3 11 -2 14 -4 16 3 18 4
~<лед 1 -7 6 12 11 2 13 7 14 -3 18 -4
~<леж 2 8 9 -2 10 -2 11 -3 14 2
~<лет 14 7 18 -3
~<лис 1 -3 6 12 9 2 11 -3 14 -3 16 7 18 -6
~<ллє 9 2
~<люд 3 3 5 2 7 -2 9 5 10 -2 11 -2 12 4 17 -2 18 -6
~<літ 14 3
~<ліф 2 -2 5 17 9 -3 11 -2 12 20 14 -5 15 -2 16 -3 17 -2 18 -12
~<ліх 10 9 18 -3
~<ліч 0 -2 10 -2 14 3 18 7
~<маб 14 -2 16 8 18 -3
~<маи 6 -2 8 -2 10 3 14 -5 18 11
~<мал 5 10 9 7 11 -2 14 -2 18 -8
~<мат 7 2 9 -3 18 2
~<маш 2 11 9 -4 10 -2 13 2 14 -2 15 -2 16 -2 17 5
~<меб 0 -7 9 -2 14 -2 16 -2 17 18 18 4
~<мен 3 5 5 3 11 2 17 -2 18 -4
~<мер 7 -2 10 -2 11 11 12 4 14 -5 15 2 16 -2 18 -2
~<меш 0 2 3 -2 4 2 14 -3 18 10
~<ми> 0 4 2 -2 4 -3 5 16 6 -2 9 -2 10 -2 12 -2 16 -4
~<мии 7 6 9 -4
~<мин 7 -5 9 13 18 -2
~<моб 2 2 3 -2 4 3 13 2 14 -2 18 3
~<мов 0 2 9 -2 14 -3 18 7
~<мож 4 -2 5 5 6 5 9 2 16 -4
~<мор 2 3 6 -2 10 -3 13 6 14 -2 18 6
~<моя 14 2 16 -2 18 5
~<моє 6 -3 16 2 17 2 18 5
~<мус 1 -2 16 10 18 -2
~<мы> 0 -7 8 6 14 -3 18 8
~<міг 17 2 18 4
~<між 5 19 8 -4 9 -3 14 3 18 -7
~<міс 7 -3 9 10 10 3 11 -2 14 -4 17 3
~<на> 1 4 5 -3 6 3 9 -3 10 -3 11 -3 12 2 14 5 15 2 16 2 17 -3 18 -4
~<нав 5 2 18 2
~<над 5 2 6 7 7 -2 8 -2 10 -2 15 -2 18 2
~<нак 4 15 14 -2 18 -2
~<нам 0 14 3 -3 7 -4 8 3 9 5 11 -7 13 3 14 -4
~<нап 3 2 10 10 14 4 18 -6
~<нар 5 2 9 -6 11 5 12 -2 18 5
~<нас 3 -3 5 7 7 3 8 -2 9 4 13 -2 14 -2 16 -2
~<нах 6 4 14 -2
~<наш 11 3 13 -2 14 3
~<не> 1 -2 2 -3 3 -2 4 3 7 2 10 4 12 5 13 5 14 2 17 -2 18 -11
~<нед 9 -2 12 5 14 14 16 12 18 -19
~<нез 6 -11 14 -2 16 12 18 7
~<нем 1 2 4 -2 5 -3 7 -3 9 16 11 9 14 -3 17 -2 18 -6
~<нео 1 3 7 2 16 -4
~<нет 0 -7 8 5 9 10 11 -3 12 5 14 -4 16 -2 18 2
~<неі 5 3 12 -3 14 -2 18 7
~<нов 0 -2 9 2 10 2 14 6 16 -2 17 3
~<ні> 1 3 10 -2 18 7
~<ніх 1 -2 8 -2 15 2 16 3 18 4
~<ніч 1 8 6 -3 8 3 12 4 14 -3 16 -5 18 4
~<обл 14 12 18 -4
~<обр 0 -6 6 -3 8 5 16 3 18 5
~<обі 16 2
~<ого 6 -8 9 2 14 15 18 -2
~<ози 7 -2 14 5 18 2
~<опа 11 7 16 2 18 -4
~<опл 9 4 11 2 16 2 18 -3
~<осв 10 2
~<отв 0 -7 8 6 14 -3 18 8
~<ото 14 3 16 -3
~<очі 1 19 5 2 10 -3 12 -4 14 -3 16 -3
~<пад 6 9 7 -2 16 -3 18 -2
~<пал 1 4
~<пан 4 -3 12 3 15 2 16 -3 18 2
~<пар 5 -5 7 12 9 -3 12 -5 16 -2 18 8
~<пер 2 3 3 -3 4 -2 5 -3 6 -3 7 2 9 -3 10 11 14 3 15 -2 16 3
~<пит 1 -3 9 3 14 -2 16 2 18 2
~<пиш 2 2 18 5
~<пла 1 -12 7 3 9 -2 12 -2 14 16 18 6
~<пли 0 5 2 -3 6 -3 10 -3 13 2 14 10
~<по> 9 6 11 -3
~<поб 3 -6 10 4 14 2 17 -5 18 8
~<пов 1 8 5 10 6 3 9 -3 11 -2 12 7 14 -2 16 -5 17 -2 18 -11
~<пог 0 12 3 7 6 -5 11 -4 13 4 14 4 16 -2 17 -3 18 -7
~<под 14 8 18 -5
~<пож 1 -3 6 -2 9 2 14 18 15 -2 18 -3
~<поз 2 4 10 -3 13 2 18 3
~<пок 0 -2 1 -3 6 -3 9 -2 11 2 13 2 16 12
~<пол 5 2 12 4 15 -2 16 -2 18 2
~<пом 9 3
~<пон 9 3 12 4 18 -3
~<поп 6 -3 10 2 15 2 16 2
~<пор 4 2 7 -4 9 8 12 2 14 -4 18 -2
~<пос 2 -3 6 -2 10 4 16 3 18 8
~<пот 0 2 4 2 7 2 9 -3 11 -2 18 2
~<поф 8 -2 14 21 18 -8
~<пох 6 -6 14 19 18 -5
~<поч 14 3 16 -2
~<пош 0 2 6 -5 14 7 15 5 18 -2
~<поя 9 2 14 -3 18 5
~<пра 2 14 7 -2 10 2 12 3 13 4 14 -4 16 -2 18 -7
~<пре 0 -2 9 7 10 2 14 -3 17 4 18 -2
~<при 1 -9 4 -3 5 -2 6 12 8 -2 9 -3 10 2 11 -2 12 6 14 -5 16 4 17 -2 18 5
~<про 0 -2 2 -2 4 2 5 -2 7 -3 9 7 10 2 11 -3 14 7 15 3 16 -5 17 -2
~<пят 5 6 14 -2
~<пів 5 14 18 -8
~<під 0 -2 1 4 2 -2 5 -3 7 21 8 2 9 -5 10 -3 12 -2 14 2 15 -3 16 3 17 -2 18 -5
~<піс 1 -2 7 -10 8 2 13 -2 14 14 18 2
~<піш 1 3 2 3 9 -2 10 -3 12 2 14 -4 16 -3 18 9
~<раз 1 -2 9 -2 14 4 16 3
~<раи 10 3 14 -2 17 4 18 2
~<рак 7 5 9 3 18 -4
~<рап 7 -2 14 5 18 2
~<реа 18 3
~<рем 6 -2 7 -2 9 4 10 -2 14 13 17 7 18 -11
~<рин 13 2 18 3
~<роб 4 2 18 3
~<роз 0 -2 2 2 4 -3 5 -2 7 -3 8 -2 10 2 11 -3 12 6 14 -3 15 -2 16 14 18 -4
~<рок 9 -2 14 16 16 -2 18 -8
~<ром 6 3 7 -3 13 2 18 4
~<рух 10 2
~<різ 14 -3 18 6
~<річ 1 3 5 -3 6 2 10 -6 12 3 18 8
~<сад 6 6 8 -3 18 3
~<саи 14 6 18 2
~<сам 3 -3 5 8 9 -2 10 -2 14 -3 16 -2 17 3 18 11
~<сва 14 -2 16 9 17 9 18 -8
~<свя 3 -2 8 4 18 4
~<сві 1 4 9 -2 10 19 12 2 14 -6 15 -2 16 -2 18 -8
~<сер 0 3 10 -3 14 -2 16 -4 17 2 18 10
~<сил 4 2 9 2
~<сиф 9 4
~<ска 10 11 14 -2 18 -3
~<скл 6 6 7 -4 8 -3 9 10 14 -4 16 8 18 -7
~<скр 3 2 8 -2 10 -2 14 10 15 3 16 -2 17 -4
~<сла 9 4 18 -2
~<сли 9 -2 14 -2 16 18 18 -8
~<сло 6 11 14 -2 16 -2 17 2 18 -2
~<сме 12 -2 16 7
~<смо 0 -2 4 -2 7 2 9 -2 16 9 18 -2
~<смі 1 10 4 -2 9 -2 14 -2 16 11 18 -7
~<сні 16 5 18 -2
~<соб 5 3 12 -3 17 15 18 -5
~<сол 6 3 7 -3 13 2 18 4
~<сон 1 3 5 -3 6 2 10 -6 12 3 18 8
~<спа 2 3 17 3 18 -3
~<спл 2 -2 9 -2 14 2 18 3
~<спо 14 2 18 6
~<сро 18 4
~<ста 5 -2 7 2 8 -2 9 -4 10 -4 14 7 16 -4 18 11
~<сте 2 -2 6 2 7 8 9 -2 12 2 14 18 15 -2 16 -3 18 -12
~<сто 5 6 6 -9 11 2 12 -2 13 -2 14 10 16 6 18 -5
~<стр 2 2 10 3 14 -2 17 3
~<сті 3 -2 4 2 6 9 9 -3 10 -3 11 -2 14 10 15 -2 16 9 18 -13
~<суд 11 2
~<сум 14 4 16 -3 18 3
~<сус 1 11 2 -2 7 2 9 -3 11 2 12 -2 13 -2 14 -3 15 -2 16 -3 17 5
~<сух 1 -3 6 6 18 -3
~<схо 1 -2 4 2 10 -2 12 2 16 9 18 -6
~<сьо 5 -2 12 6 18 -2
~<сяя 5 3 12 -3 14 -2 18 7
~<сід 1 3 5 -3 6 2 10 -6 12 3 18 8
~<та> 7 -2 9 -2 10 3 13 2 14 -3 16 -8 18 13
~<так 0 -2 4 -2 7 -9 10 5 14 12 18 2
~<там 1 2 5 2 8 -2 9 2 18 2
~<тар 14 3
~<те> 12 2 14 -2 18 4
~<теж 11 3 18 2
~<тел 2 2 3 -2 4 3 13 2 14 -2 18 3
~<тем 1 2 5 -3 10 -6 12 5 18 7
~<теп 0 -2 11 2 18 5
~<тер 11 2 18 2
~<теч 2 2 7 3 9 3 10 -2 13 4 18 -3
~<тиж 7 -2 9 10 11 9 14 -2 18 -10
~<тис 7 -2 9 4
~<тод 2 2 18 5
~<топ 7 2
~<тор 2 6 4 -3 7 -3 9 -3 13 -2 14 3 18 5
~<тра 9 7 11 -2 16 5 18 -2
~<тре 8 -2 9 5 10 3 11 -3 14 16 16 -9 18 -3
~<три 1 -2 6 8 7 4 8 6 9 -3 10 -2 15 -2 16 -2 18 2
~<тро 6 -3 7 -2 14 9 15 4
~<тру 0 2 9 12 13 -2 14 6 18 -8
~<трі 2 -9 5 -2 6 3 9 15 10 -2 12 4 14 2 15 10 16 -2 18 -13
~<тут 5 2 12 -3 15 2 16 -4 18 8
~<тяг 0 2 13 6 18 -3
~<тяж 1 3 4 -3 11 -3 16 2 18 3
~<тіл 18 5
~<уві 0 -4 17 3 18 4
~<уде 10 4
~<уже 0 -3 3 -2 5 13 8 4 9 2 12 -7 14 -6 16 -2 18 5
~<уні 7 6 9 5 18 -4
~<упа 18 3
~<ура 18 4
~<уря 3 -5 5 2 12 -2 15 -2 18 7
~<усе 5 11 7 2 9 -2 18 -3
~<усм 0 3 16 2
~<фар 14 3
~<фас 6 -7 14 4 16 12 18 -4
~<фот 14 5 16 -2 18 8
~<хво 1 3 4 -3 11 -2 16 2 18 3
~<хло 4 17 6 -7 8 -3
~<хма 5 3 18 4
~<ход 6 2 7 -2 9 2 10 2 11 -2 12 11 14 -2 16 2 18 -6
~<хол 9 5 11 2 13 8 18 -4
~<хоч 6 -3 11 2 16 2 18 4
~<хто 3 -4 4 2 5 -2 10 -2 14 -2 16 -2 17 -2 18 17
~<це> 6 -3 7 -4 10 -2 11 3 13 -2 14 -2 15 -2 16 4 17 -2 18 14
~<цег 14 -2 16 3
~<цю> 10 2 18 3
~<ціл 17 2
~<цін 3 2 16 -2 17 -2 18 9
~<час 0 4 2 -2 6 -4 10 4 13 -2 14 4 18 3
~<чек 5 2 7 -2 8 -2 9 4
~<чер 4 -4 5 -2 6 4 7 2 8 -2 9 5 11 -2 18 5
~<чи> 4 -3 14 -2 18 5
~<чол 18 2
~<чом 6 2 18 5
~<чор 1 30 14 -5 15 -2 17 -2 18 -9
~<шан 8 -2 10 3 18 6
~<шаф 1 2
~<шви 6 -2 9 -2 10 -2 14 9 15 -2 18 9
~<шип 0 7 18 -2
~<шко 2 2 3 3 6 -3
~<шкі 2 4 10 -3 13 2 18 3
~<шла 0 2 7 3 9 -3
~<шма 16 2
~<шос 1 -2 5 6 8 2 9 -2 10 2 14 -4 17 2 18 3
~<штр 3 -3 18 7
~<шту 6 5 14 -4
~<шук 18 4
~<шум 11 7 18 -4
~<щас 5 3 12 -3 14 -2 18 7
~<щир 8 6 14 -3 18 2
~<щит 2 2 10 -2
~<що> 0 -2 4 -2 9 14 11 -2 13 -2 14 -2 16 2
~<щод 7 -4 9 9 16 2 18 -3
~<щом 2 -2 9 -2 14 2 18 3
~<щон 17 10 18 -2
~<щос 0 3 1 15 3 -2 9 -2 10 -5 14 -3 16 7 17 -2 18 -8
~<як> 1 3 4 -3 6 -3 8 3 11 -3 16 4 18 3
~<іде 5 3
~<із> 0 -2 5 8 7 -4 9 4 12 -2 14 -2 16 7 18 -6
~<іме 3 2 10 -2 18 6
~<інс 15 2
~<інш 1 3 10 -2 14 -2 16 3 18 3
~<ірж 7 -8 9 12
~<іск 2 6 13 3 15 -8
~<іст 1 19 2 2 7 -2 10 -3 14 -2 16 -3 18 -3
~<іі> 7 -2 9 5 18 -2
~abbi 0 3 3 2 10 -2 14 -2 16 5 17 -2 18 3
~abe> 4 -2 10 -2 14 -2 15 17 18 -6
~abel 2 5 6 -2 10 3 14 -2 16 6 18 -5
~aben 6 -2 8 2 9 5 11 -2 14 -2 15 2 16 -3
~aber 9 2 12 2
~abfl 9 5
~abge 5 -4 7 3 8 -3 9 -4 10 -3 14 4 15 7 18 4
~abla 7 -2 9 11 18 -5
~able 2 -9 9 -4 10 17 12 -2 14 6 16 -2 18 -3
~abou 1 -9 4 2 6 3 15 2 16 -2 18 5
~abov 1 2 6 13 7 4 9 -3 14 -4 16 -4 17 6 18 -8
~abre 14 6 18 2
~abro 8 2 14 -2 15 3 18 3
~abwa 9 9 16 -2 18 -2
~aby> 0 -3 11 3 17 12 18 -6
~ace> 1 -9 3 -5 6 -3 7 -2 16 -2 18 23
~ach> 1 3 4 -2 5 8 6 8 9 5 10 -3 11 -2 14 -6 15 -2 17 -4 18 -3
~achb 0 6 1 2 3 -2 4 -3 16 -2 17 14 18 -5
~ache 0 2 3 3 5 4 6 -3 7 13 10 -3 11 -2 13 -2 14 -5 15 -2 18 2
~achi 0 -2 2 5 7 2 9 -4 13 15 14 -2 16 -2 18 -7
~achs 7 -3 9 5 14 -6 16 4 18 6
~acht 1 2 3 -3 5 -2 7 -3 8 -3 9 -3 17 28 18 -14
~ack> 1 7 4 -6 5 3 9 6 10 10 11 -4 14 2 15 -3 16 -2 17 -2 18 -9
~acke 5 -6 6 -3 9 17 12 4 14 8 15 -2 16 -4 18 -10
~ackl 1 4 2 -2 15 11 18 -7
~acks 3 -5 4 3 14 6 16 -2 17 -3 18 6
~acro 2 11 10 2 14 -4 18 -2
~act> 5 -2 9 4 16 4
~actl 5 3 12 2 14 -2 18 5
~addr 5 3 6 -3 7 3 12 -2 18 5
~ade> 6 2 10 -3 12 2 14 -3 18 6
~aden 1 -2 14 -2 15 2 16 2 18 6
~adia 7 4 9 -3 11 14 16 -4 18 -3
~adig 6 -3 14 17 16 -2 18 -7
~adin 7 8 9 -5 10 5 18 -4
~adly 1 4 16 2
~adt> 3 -2 10 4 18 2
~adva 8 3 14 -2 16 -2
~adwe 6 5 7 -2 9 7 14 -6 18 -2
~ady> 5 10 6 3 7 3 9 -3 12 -6 14 -2 15 -2 18 2
~afet 14 2 18 3
~aff> 6 3 16 -2 18 3
~affi 14 -2 16 7 18 3
~afte 1 -3 3 -2 13 3 14 5 18 2
~afti 7 3 14 2 18 2
~agai 1 -4 2 -3 3 4 5 -2 7 -4 8 -2 9 3 11 -2 12 5 14 2 15 -3 16 -2 17 -3 18 12
~age> 6 3 7 4 9 -8 10 2 11 -4 14 -3 15 3 16 7 17 -2 18 4
~agen 5 3 8 2 9 -5 10 -3 12 3 14 -4 16 12 17 -2 18 3
~ager 18 4
~ages 5 10 9 2 12 -9 18 2
~agie 4 3 9 -4 10 7 18 -2
~agli 3 3 18 2
~aglo 7 -2 14 20 18 -10
~agre 8 -2 16 4
~agt> 2 -4 3 -6 4 -2 16 4 17 13
~ahle 0 3 9 -2 10 4 13 4 14 -3 16 -2
~ahlt 1 -7 7 -3 10 2 12 2 14 -6 15 2 18 13
~ahme 12 2 18 3
~ahn> 0 2 14 6 18 -3
~ahna 7 2 9 4
~ahr> 1 -4 6 6 16 -2 18 4
~ahre 7 8 9 -2 10 -2 14 7 16 -4 18 -4
~ahrl 14 3
~ahrr 8 -5 14 2 15 6 16 4 18 -2
~ahrs 2 2 12 14 16 -4 18 -7
~ahrt 7 -4 9 11 14 -4 18 6
~aid> 1 -2 2 2 3 -3 13 2 14 -3 16 -2 17 -2 18 6
~ail> 4 -4 12 2 14 17 18 -5
~aili 6 3 7 9 18 -5
~ain> 0 3 1 -3 3 3 4 -2 5 -2 6 -2 7 3 9 13 11 -3 12 2 14 4 15 -4 17 -4 18 -7
~aini 1 4 6 16 9 -2 14 -5 16 -3 18 -3
~ains 1 17 4 2 7 -2 9 -7 11 -2 14 2 16 6 18 -8
~aint 1 -3 4 2 14 8 16 -4
~air> 0 4 1 7 6 8 13 -2 14 -4 16 -3 18 -2
~aire 9 5 12 2 18 -5
~airs 1 12 2 3 3 7 4 -4 5 -2 6 3 7 13 9 -4 11 -2 14 -8 15 -2 16 -7 17 6 18 -11
~airw 1 -7 16 9
~akal 7 5 9 -8 16 5
~ake> 6 3 14 -3 15 4 16 4 17 -2 18 3
~aked 7 4 9 -3
~aken 4 2 14 3 16 -2 18 4
~akes 5 -2 6 -2 7 -2 10 -6 11 -2 12 10 13 10 14 6 15 8 16 -5 17 4 18 -17
~aket 9 2 16 -6 18 8
~akin 2 3 3 10 5 -4 6 5 7 -4 9 5 10 -2 11 3 12 3 14 -5 17 -2 18 -6
~aks> 9 -4 13 4 14 11 15 5 18 -8
~alar 0 2 1 5 5 7 10 -3 12 -4 14 -2 15 9 16 -2 17 5 18 -10
~alco 1 -3 4 -3 5 6 8 -2 11 -2 15 -2 16 5 18 7
~ald> 18 6
~alde 14 10 18 -3
~alf> 5 14 10 2 16 -2 18 -8
~alie 7 5 9 -8 16 5
~alk> 0 -2 1 -2 3 -2 6 -2 8 12 14 -5 16 10 18 -5
~alko 5 -2 6 -4 7 -2 11 2 14 10 18 6
~alks 6 2
~all> 1 -4 2 -2 4 -2 6 -5 7 3 8 -2 9 -3 10 9 11 -3 12 -2 14 6 16 3 17 2 18 2
~alle 1 4 6 -4 7 -2 8 -2 13 -2 14 2 15 -2 18 3
~alli 10 2 12 -2 18 3
~allo 0 2 1 -3 7 -2 17 5 18 2
~alls 4 -4 6 -3 14 -3 15 -3 16 2 18 17
~allt 6 -2 9 -2 14 -2 16 3 18 8
~allw 1 2 7 4 9 -2 16 3
~ally 1 2 6 2 14 2 16 -4 18 4
~almt 1 3 2 2 16 -3
~alre 6 3 14 -2 18 3
~alsc 7 -2 9 2 18 3
~alt> 9 -2 10 -2 11 16 12 2 14 12 15 -2 18 -17
~alte 2 5 9 -2 10 4 14 -4 16 6 18 -2
~alth 3 -2
~alve 7 3 11 3 18 -2
~ambu 18 5
~ame> 0 -2 1 -7 6 -2 7 7 10 -2 14 7 15 2
~amen 6 4 14 -2 17 -3 18 6
~ames 1 5 9 2 18 -3
~amil 4 3 9 -2 10 -2 13 2 14 -7 15 2 16 -2 18 11
~amin 4 6 5 5 7 5 12 -2 18 -6
~amme 4 2 5 2 6 -8 7 -3 13 8 14 5 15 -2 16 -4 17 6 18 2
~amml 5 -3 6 3 18 4
~amn> 18 5
~amp> 1 -5 2 4 10 16 16 -2 18 -5
~ampe 1 3 2 8 7 -2 9 -4 10 17 12 -6 14 -8 17 3 18 -6
~ampl 16 2 18 4
~anal 9 8 14 9 16 -2 18 -5
~anbe 0 -3 16 2 18 7
~ance 1 -2 2 -2 6 10 7 2 8 -4 9 -3 10 -2 11 -2 14 6 15 -2 16 4 17 -2 18 2
~anch 0 -2 6 14 9 -2 10 2 14 -10 16 9 18 -4
~and> 0 2 1 5 3 2 4 3 5 2 6 3 9 -4 10 -3 11 -3 13 -2 14 2 15 -2 16 -3
~ande 6 10 9 -2 10 -4 14 9 16 -4
~andi 0 2 10 3 14 -7 16 -2 18 9
~andl 1 2 5 6 10 -2 14 -2
~andn 6 2 14 -3 16 2 18 2
~ands 8 3 9 5
~andy 9 -2 12 3 16 -2 18 4
~ane> 3 -2 6 3 10 4 14 -3
~anel 6 6 14 -5
~anfa 2 2 12 2
~ang> 2 -2 7 -2 8 -5 9 -3 10 15 12 -2 13 -2 14 -3 15 2 17 11 18 -7
~anga 2 3 6 -3 18 3
~ange 0 -2 1 7 3 6 5 3 6 -4 8 -3 9 -2 10 -3 11 -2 12 -2 15 3 16 -2 17 -2 18 3
~angi 1 2 2 4 5 3 6 5 14 -3 16 -3
~angs 2 -4 10 5 12 3 14 -3 16 2 17 8 18 -5
~angt 6 3 10 -3 12 6 14 -8 15 -2 16 3 18 8
~anin 6 2 10 -2 14 11 16 -2 18 -4
~ank> 0 -2 1 4 6 -7 9 -5 11 -2 12 -2 13 2 14 17
~anke 14 -7 15 -2 16 -3 17 2 18 20
~anks 1 -3 14 -2 16 -2 18 11
~ann> 0 2 3 2 5 -2 6 2 7 7 8 2 9 -3 10 -4 14 -4 16 -3 18 6
~anne 9 2
~annt 10 3 13 2 14 -2 18 3
~ans> 6 5 7 8 14 -9 16 4
~ansc 1 -3 7 -8 9 6 14 -2 17 2 18 10
~anse 18 3
~answ 5 4 7 -2 12 -4 18 7
~ant> 0 -2 1 4 2 -2 3 -2 5 7 7 2 9 -3 10 -2 11 -2 13 -2 14 -4 15 4 16 -4 17 2 18 2
~ante 6 3 14 7 18 -5
~ants 4 5 6 2 9 -4 15 2
~antw 8 3 14 -2 18 4
~any> 1 5 4 -3 5 -2 8 8 9 -2 12 -2 14 -5 15 -3 16 -2 18 9
~anyo 8 11 9 3 10 -2 14 -5 15 -2 18 3
~anyt 1 2 11 2 14 -3 18 6
~anz> 6 3 7 -3 9 5 16 -2
~anze 5 -4 7 -5 9 5 11 2 12 4 14 -4 18 4
~anzt 18 5
~aper 8 2 14 2 15 2
~apon 3 -2 18 5
~appe 2 2 6 2 10 -4 11 -2 12 -3 14 6 15 13 16 -4 18 -4
~appo 18 5
~appy 1 3 4 -3 11 3 12 -2 18 3
~apse 14 4
~aput 2 -4 6 -3 8 -3 9 4 14 3 15 -2 16 3 18 7
~arag 6 4 7 4 9 -4 10 3 14 4 16 7 18 -9
~aran 2 2 10 -2 14 5
~arbe 1 -2 4 4 6 -3 12 -2 13 -4 16 10 18 4
~arce 14 3 15 17 16 -2 18 -8
~ard> 2 4 3 2 5 -5 6 -2 8 -2 9 -2 10 -5 12 -4 13 7 14 12 15 -3 16 -4 17 9 18 -7
~arde 1 -3 7 -2 10 3 14 -2 15 -2 17 2 18 4
~ardl 1 4 12 2 16 -3
~ards 5 2 6 2 8 -2 10 -2 14 5 16 -2 18 2
~are> 0 -2 3 3 4 4 5 2 7 2 9 -2 11 -2 12 -3 13 -2 14 -6 15 2 17 4
~area 6 5 14 -3 18 3
~ared 3 4 14 4 18 -3
~aret 1 -3 16 10 18 -3
~arge 5 2 6 -2 10 9 12 -2 14 -3 16 8 18 -4
~arie 9 2 12 2 18 -2
~arin 0 9 3 -2 7 -2 9 7 14 -2 15 17 16 -7 17 3 18 -15
~ark> 1 -2 6 -5 7 2 8 -2 10 18 11 -2 13 -2 14 6 16 2 17 -2 18 -6
~arke 1 -3 3 3 5 -2 6 4 7 -3 8 3 9 2 11 -2 14 -3 15 -2 16 -3 18 9
~arki 14 -2 18 4
~arkp 1 -3 10 2 16 21 18 -15
~arks 2 7 14 -2 15 -5 16 -3 18 9
~arkt 1 -3 4 3 6 -2 16 2 18 4
~arly 4 -6 6 4 15 2 16 -2 18 8
~arm> 1 4 5 5 7 -3 9 -8 10 -4 11 3 12 -4 13 5 14 -3 15 6 16 -2 17 8 18 -7
~arn> 3 2 16 -4 17 4 18 6
~arou 15 6
~arpe 3 -2 14 -3 16 3 17 3
~arre 8 2 14 -2 15 2 17 6
~arro 17 -5 18 8
~ars> 3 2 4 -2 7 -9 9 3 18 8
~art> 4 -4 7 2 9 -4 13 14 16 -2 17 5 18 -5
~arte 1 -5 5 4 9 7 10 12 12 -3 14 -11 18 -2
~arti 18 3
~arto 1 5 10 -7 16 6 18 -2
~arts 11 3 14 -3 18 7
~arty 3 -3 6 -2 17 -3 18 10
~arum 9 2 14 -2 18 4
~arvi 4 3 14 -2 18 5
~arz> 1 9 14 16 16 -2 18 -15
~arze 14 -5 18 7
~arzt 4 3 7 2 9 4 18 -3
~asch 7 3 12 -7 13 11 14 -6 16 5
~ase> 4 -4 5 4 6 -2 7 -2 8 -3 9 5 10 -2 11 -2 17 2 18 7
~asem 7 12 12 4 14 -2 18 -6
~asen 4 -3 16 -2 18 5
~asge 7 -3 13 5
~ash> 7 -3 9 3 16 2
~ashe 0 -6 1 -3 8 3 10 3 13 15 14 -2 18 -4
~ashi 0 -2 1 2 2 6 7 2 9 -3 13 2 14 -2
~asin 7 2 9 2
~ask> 5 -5 12 5 18 3
~aske 17 3
~asks 12 2 18 2
~asph 14 11 18 -6
~ass> 8 3 14 -9 16 10
~assa 6 5 14 -5 16 3 18 -2
~asse 0 -2 1 -2 5 -3 7 2 9 14 10 -3 11 6 14 -2 16 -2 18 -5
~asst 1 2 2 15 8 2 9 -2 11 5 13 -9 14 -3 16 -3 18 -4
~ast> 2 -2 4 -3 5 -3 6 5 7 -5 9 -3 12 2 17 -2 18 14
~aste 1 -3 2 15 6 -3 7 -2 9 11 10 -7 13 -2 14 2 16 14 17 -2 18 -15
~asti 6 -11 16 13
~astr 3 3 18 3
~astw 11 2 14 -2 18 5
~asza 9 -2 13 5 14 -2 16 -2 18 4
~atas 3 3 18 3
~atch 7 3 8 5 9 -2 10 -2 12 9 15 -3 16 -5 17 9 18 -9
~ate> 0 -2 1 -2 7 -3 9 7 11 -2 15 8 17 3 18 -5
~ated 0 -3 1 4 16 2 18 5
~atem 2 -2 10 2 16 2
~aten 7 2 8 -2 9 -2 10 -4 14 -2 16 4 17 -3 18 10
~ater 5 -2 6 -2 7 6 9 12 11 5 14 -3 16 -4 17 -2 18 -3
~ath> 2 4 4 2 7 -3 9 10 10 -5 16 2 18 -4
~athe 1 6 4 6 9 -2 14 4 15 -2 16 -3
~athr 3 11 6 -3 7 4 10 4 14 4 18 -10
~atin 0 -3 2 -3 7 12 11 15 14 -2 16 2 18 -13
~atio 0 -3 6 2 9 -2 13 3 14 2 16 -2 18 5
~ator 7 3 9 -3 10 -2 11 12 12 7 14 -2 16 -5 18 -2
~ats> 10 -2 11 9 14 -2 16 2 17 15 18 -12
~atsc 7 -4 9 7
~atsp 11 2 18 3
~atta 3 -4 5 6 9 -2 14 3 16 -2 17 -4 18 10
~atte 7 -2 9 6 10 -3 11 2 14 7 15 4 16 -7 17 -2
~atun 11 6
~atur 9 5 10 -4 11 2 18 3
~atz> 1 -3 3 -2 5 -2 7 -3 9 12 14 -4 15 -2 16 20 18 -9
~atze 3 -2 4 2 16 6
~atzt 6 -2 7 5 9 -2 18 4
~aub> 9 2 16 2 18 -3
~aube 4 2 6 2 18 -2
~aubt 1 -5 12 2 16 2 18 3
~auch 1 4 6 -3 7 5 9 -7 11 5 12 -2 14 -3 15 5 16 3
~auen 0 3 7 -3
~auer 5 -3 6 13 14 -6 16 -2 18 7
~auf> 1 2 6 -3 7 -2 10 -3 11 -2 14 -2 16 14 17 -2 18 -2
~aufe 9 -2 12 2 14 -4 15 13 18 -4
~aufg 0 12 7 2 8 5 9 -2 12 6 13 -6 14 -6 16 -3
~auft 7 2 9 8 14 -2 16 2 18 -4
~aufz 4 -2 5 3 8 -2 9 -2 10 2 12 15 14 -3 18 -5
~augh 1 19 2 -2 6 3 11 -2 14 -2 16 -3 18 -5
~ault 11 3 15 -2 18 -2
~aum> 1 4 6 -3 7 -3 9 -3 12 -4 14 -2 15 -2 16 14 18 4
~aume 12 2 16 3
~aun> 2 -4 7 -2 9 2 14 6
~aund 13 18 14 -2 18 -7
~aus> 0 7 1 8 5 6 6 -2 8 4 9 3 11 -2 13 -2 14 -3 15 -2 16 -8 17 -2 18 -4
~ausc 9 8 10 5 14 -3 15 3 16 2 18 -7
~ause 8 -2 14 -2 16 2 17 3 18 4
~ausg 8 7 10 3 11 3 14 -4 15 15 16 -2 18 -14
~ausl 17 -8 18 10
~auss 12 3
~aust 6 -2 8 11 9 -2 10 -2 14 13 16 -3 17 -2 18 -6
~aut> 17 -3 18 4
~auto 1 -3 4 -2 5 -2 6 3 7 -3 9 2 14 -2 16 -2 18 12
~ave> 0 -3 1 10 7 -6 15 -2 16 -5 18 10
~avem 6 2 7 -2 9 2 14 6 18 -4
~aves 16 5 18 -2
~avin 1 4 15 -2
~away 9 -5 12 -2 15 3 18 6
~awfu 1 3 16 -2 18 2
~awn> 6 -6 7 -2 9 13 16 -4
~axe> 3 -9 11 2 18 9
~axes 4 2 15 2
~aygr 14 6 16 2 18 -2
~ays> 3 3 6 -2 7 -5 9 11 10 2 11 -2 14 -5 16 -3 17 3
~azie 8 4 15 5 18 -4
~baby 0 -3 11 3 17 12 18 -6
~bach 7 18 9 -2 14 -2 16 8 18 -12
~back 5 4 9 12 11 -4 13 2 14 -5 15 -2 18 -3
~bad> 5 11 7 -2 9 2 18 -6
~bade 9 2
~badl 1 4 16 2
~balc 1 -3 4 -3 5 6 8 -2 11 -2 15 -2 16 5 18 7
~bald 18 6
~balk 5 -2 6 -4 7 -2 11 2 14 10 18 6
~ball 1 -3 6 -2 14 -2 15 3 16 -2 18 11
~band 0 3 3 -5 16 -3 18 12
~bang 2 -3 4 -2 11 2 17 20 18 -9
~bank 6 -10 9 -2 10 -2 14 32 16 -5 18 -4
~bar> 1 -2 3 -3 4 -2 16 2 17 13 18 -5
~bari 0 11 3 -2 17 3 18 -5
~barn 3 2 16 -4 17 4 18 6
~base 7 11 10 -2 12 3 14 -2 18 -6
~basi 7 2 9 2
~bath 3 9 4 5 6 -3 7 4 9 4 14 2 16 -2 18 -12
~batt 9 16 14 -7 15 9 18 -8
~baum 6 -12 7 -2 9 -4 10 -6 12 2 14 11 16 15 18 4
~baus 14 9 16 2 18 -7
~bbis 6 -3 16 12 18 -2
~bbit 0 3 3 2 10 -2 14 -2 16 5 17 -2 18 3
~beca 17 2
~beck 7 -3 9 3
~bed> 14 -2 15 -2 16 20 18 -11
~bedi 5 -4 7 3 14 5 16 -3 18 6
~bedr 1 -3 2 -2 3 10 8 -3 14 4 15 2 16 2 18 -4
~been 0 -2 5 13 6 -3 7 -2 12 -2 14 -3 15 6 18 -5
~befo 4 -3 5 -6 6 2 12 3 14 -2 16 -3 18 13
~bega 14 4 18 2
~behi 0 3 5 6 9 -2 10 -2 13 -2 16 3 18 -4
~bei> 0 3 5 -2 6 -3 7 10 9 -4 11 -2 13 -2 14 2 15 -3
~beim 0 -5 16 4 18 6
~beit 4 5 7 2 12 -2 14 -4 18 6
~beko 7 -2 16 -2 18 7
~bel> 2 5 6 -3 7 -5 9 2 14 -4 15 -2 16 5 17 13 18 -3
~bell 2 4 6 16 7 -2 9 -2 10 9 14 -9 15 7 16 -3 17 2 18 -13
~bels 3 -2
~ben> 0 2 7 2 8 -2 9 2 10 -2 11 -2 15 -2 17 -2 18 5
~bena 3 2 7 -2 17 9 18 -4
~benc 1 -2 14 5 16 -2 17 2 18 3
~bend 3 -2 8 3 14 -2 15 3 16 -2 17 4 18 2
~benk 5 -5 13 2 18 5
~ber> 1 2 5 -4 6 11 9 -4 14 -6 17 2 18 2
~bera 7 4 9 -3 17 2 18 2
~bere 18 5
~berf 7 -3 9 10 16 -4
~bers 5 2 7 -2 9 3 18 5
~besc 2 -2 6 -3 7 4 9 -3 10 -7 11 -2 14 11 15 -2 16 8 17 -2
~best 9 -2 16 2 18 7
~betr 12 2 18 2
~bett 0 -2 1 2 11 -2 18 4
~betw 5 12 9 -2 12 -3 18 -2
~bewe 18 3
~beza 9 2
~bflu 9 5
~bgeb 8 -2 9 -2 18 9
~bgef 14 13 16 -2 18 -5
~bgel 15 16 16 2 18 -12
~bges 5 -4 6 3 7 3 8 -3 14 2 15 -5 18 7
~big> 6 9 16 -3 18 -2
~bike 0 -2 15 20 16 -2 18 -10
~bile 5 -2 9 3 16 5 18 -2
~bill 4 -5 10 2 15 2 18 5
~bin> 1 5 5 3 16 -10 18 8
~bins 1 11 7 -3 9 -3 16 2 18 -4
~birn 10 10 18 -3
~birt 1 3 4 -3 11 3 12 -2 18 3
~bis> 1 3 4 -2 14 -8 16 4 17 2 18 4
~bish 6 -3 9 -2 16 11 18 3
~bit> 0 2 3 2 6 -3 9 -5 10 6 16 2 17 -2 18 8
~bitt 0 6 1 -2 4 -5 5 -2 6 -4 7 2 11 10 12 -2 14 -3 15 2 16 8 17 -2 18 -7
~blac 1 9 4 -6 7 2 9 -3 10 15 14 5 15 -2 16 -2 18 -12
~blau 7 -2 9 12 18 -5
~ble> 2 -6 6 -2 9 -2 10 8 13 2 14 2 15 -2 17 -2 18 5
~blee 4 5 11 4 18 -4
~blei 10 2 13 2 16 3
~blem 14 12
~bles 2 -4 6 2 9 -2 10 9
~blin 9 -2 10 5 14 10 15 5 16 -2 18 -8
~blis 6 5 14 -3 18 3
~blit 2 38 9 -2 10 -6 14 -3 15 -2 16 -4 18 -13
~bloc 1 -3 4 -3 7 -2 9 2 14 -3 15 6 18 9
~blow 0 12 1 -3 6 2 7 -2 9 -2 14 5 18 -6
~blue 4 11 18 -5
~boar 5 -6 12 -5 14 10 18 7
~bode 1 4 7 -2 16 3 18 -3
~body 1 4 6 -3 8 3 12 -6 14 -2 16 5 17 -2 18 2
~bohr 17 -4 18 10
~boil 0 2 7 -8 9 -3 11 10 15 -2 16 -3 18 7
~bolt 1 -3 5 20 14 9 15 -4 16 -2 18 -10
~bott 8 -4 14 -7 16 15
~bour 1 -9 5 -3 6 -6 7 3 9 2 14 -2 15 -5 16 3 17 13 18 7
~bout 1 -9 4 2 6 3 15 2 16 -2 18 5
~bove 1 2 6 13 7 4 9 -3 14 -4 16 -4 17 6 18 -8
~box> 2 10 5 11 10 -8 14 3 16 2 18 -10
~bran 0 -2 6 10 14 -4 15 4 16 5 18 -3
~brau 3 -2 7 9 9 -5 10 -3 11 9 14 -2 16 -4 18 3
~brea 1 6 3 11 4 7 5 -5 12 4 16 -2 18 -11
~brec 14 6 18 2
~bren 1 9 10 6 11 13 14 -2 16 -2 18 -13
~bret 5 -5 6 -2 9 -2 12 2 14 12 18 3
~bric 6 17 18 -7
~brie 15 5 18 -2
~brig 12 2 18 2
~bril 16 -2 18 6
~brin 1 2 2 2 9 -3 14 -2 15 -2 18 10
~broa 8 2 14 -2 15 3 18 3
~broc 1 -2 4 2 6 12 7 -2 9 10 10 -3 13 2 14 4 16 -7 18 -6
~brok 1 -2 2 -2 4 3 5 5 8 -5 9 -2 12 -3 13 -2 14 3 15 -3 16 11 17 -2
~brot 0 2 17 -2 18 7
~brow 1 -2 2 3 7 -2 9 2
~bruc 0 -2 7 -7 12 2 14 4 18 5
~bsei 2 3 6 -3 18 3
~bsit 18 3
~bst> 9 2 16 2 18 3
~buck 7 5 9 -2 16 -2
~buil 0 9 1 -2 6 -3 7 -3 8 7 9 2 14 -7 16 2 17 5 18 -3
~bula 18 5
~bulb 10 5
~bung 14 -3 16 3 18 5
~burn 1 -13 10 18
~buro 5 -2 8 -2 14 2 18 8
~burs 7 6 11 -2 14 3 18 -2
~bus> 1 -2 6 7 7 -3 9 2 11 5 14 -5 16 -2 18 6
~but> 11 2 13 14 14 -2 16 -2 18 -7
~butt 10 -5 12 9
~buy> 16 -2 18 6
~buzz 9 -2 10 -2 12 -2 15 4 16 -3 17 15 18 -3
~bwas 9 9 16 -2 18 -2
~bwoh 9 2
~cabl 2 -10 6 2 10 20 18 -3
~cage 7 -2 9 -4 11 -6 16 2 18 12
~call 1 4 6 2 10 -2 11 -3 12 4 14 -3 15 -2 16 5 17 -2 18 -3
~came 1 -9 5 2 7 8 9 -2 10 -2 11 2 14 10 15 2 16 -2 18 -2
~can> 1 2 2 6 3 -6 6 -2 7 -3 8 16 9 -2 10 -4 12 -3 14 -9 18 2
~cant 1 5 3 -2 5 11 7 3 9 -3 10 -2 12 2 13 -2 14 -6 15 7 16 -5 18 -5
~car> 1 2 6 -4 7 5 8 -2 9 -6 10 12 11 -2 14 4 15 4 17 4 18 -14
~card 13 15 14 -2 16 3 18 -8
~carp 3 -2 14 -3 16 3 17 3
~cars 1 -2 3 5 4 -2 7 -2 9 2 11 2 14 -2 18 5
~case 14 2 18 8
~cat> 3 2 16 -2 17 2 18 5
~caug 1 23 6 5 14 -4 16 -3 18 -12
~caus 17 2
~ced> 9 3 13 7 14 -2 16 3 18 -4
~ceil 0 -2 1 2 2 4 6 12 7 2 9 -4 10 -2 18 -5
~cel> 14 4 16 -2 18 5
~cell 0 2 1 -4 4 3 7 -3 9 -2 18 13
~ces> 14 -4 16 5 18 2
~chac 1 3 8 -3 14 5
~chad 1 -4 6 -3 9 -2 14 13 16 -2
~chaf 7 3 14 2 18 2
~chal 2 9 10 6 18 -7
~chan 5 2 6 -3 7 2 12 -2 15 13
~char 10 10 14 10 16 -2 18 -10
~chau 0 3 6 -2 7 -3 14 10 16 -2 18 -2
~chba 0 6 1 -2 3 -2 4 -3 9 11 14 -5 16 -3 17 14 18 -6
~chbo 1 5 18 -3
~che> 7 9 9 -7 10 -2 12 -4 14 -3 17 5 18 5
~chec 7 -2 16 -3 18 5
~ched 5 6 10 -2 12 13 14 -2 16 -3 18 -7
~chei 6 2 8 4 10 -3 14 -3 16 -6 18 8
~chen 2 -2 7 6 9 4 10 -4 11 -2 14 3 15 -3 16 -2 17 -4 18 8
~cher 1 -4 6 -2 7 -5 10 5 14 -3 15 11 16 5 18 -6
~ches 4 2 6 9 10 -2 14 -9 16 15 18 -6
~chge 6 7 9 -2 10 3 14 4 16 -2 18 -5
~chie 5 3 9 -2 10 -2 14 8 16 -3 18 2
~chil 1 -2 3 2 4 -2 16 6 17 -3
~chim 14 4 18 -2
~chin 0 -3 2 4 7 2 9 -3 13 22 14 -3 16 -2 17 -2 18 -8
~chla 3 -4 4 -2 7 -2 8 5 9 -2 10 -2 14 6 16 -4 17 13 18 -5
~chle 7 -3 9 4 13 4 18 -2
~chli 1 -2 8 2 9 -2 10 -2 11 -2 13 5 14 7 15 -3 16 -2 17 -3 18 7
~chlo 7 -3 8 6 9 2 10 -3 13 2 14 -6 15 7 16 -2 18 2
~chlu 1 -3 7 -7 8 14 9 4 14 -4 15 6 16 -2 18 -3
~chma 10 5 13 6 14 -2 17 -2 18 -3
~chme 0 2 11 -2 15 11 16 -2 18 -3
~chne 1 -2 6 3 10 -3 11 -2 12 2 14 -2 16 8
~chnu 14 5 18 2
~chon 7 4 9 -4 12 2 14 -2 18 6
~choo 7 2
~chor 14 -2 18 5
~chos 0 14 7 -3 12 2 18 -7
~chpa 7 -2 9 2 18 3
~chra 9 -2 10 -2 13 4 16 7 17 3
~chst 9 -2 18 7
~cht> 2 -2 6 -3 8 -2 9 5 10 2 11 6 13 4 15 -3 16 2 18 -11
~chte 1 3 3 2 10 -3 12 2 14 -4 18 6
~chti 1 -3 6 2 8 -2 12 3 18 4
~chtl 12 2 14 -3 18 6
~chts 0 -3 5 2 9 -3 10 -3 13 3 14 -2 15 -2 16 -3 17 20
~chtu 7 -6 9 7 18 2
~chul 18 5
~chut 16 3 18 -2
~chwa 1 10 6 -2 14 10 18 -9
~chwe 4 3 7 -3 8 -7 9 4 11 2 14 12 16 -2 18 -2
~chwi 0 4 16 -2 18 2
~cian 2 -2 10 -4 18 9
~cide 18 4
~cil> 6 5 14 -3 18 3
~circ 2 4 17 -2
~ckdo 10 6 18 -2
~cke> 6 8 7 2 9 -3 16 7 18 -4
~cked 2 -2 5 8 9 2 11 -2 14 2 15 14 16 -2 18 -14
~ckel 6 -3 9 27 10 -3 14 12 15 -2 16 -3 17 -2 18 -15
~cken 2 2 6 10 7 3 9 -4 14 -5 15 -2
~cker 5 -5 9 -2 10 3 11 3 12 9 14 9 16 -5 18 -7
~cket 1 -2 7 3 9 -2 10 9 14 -2 16 -2 18 -2
~ckie 7 -2 9 2 18 3
~ckin 3 3 14 4 18 3
~ckle 15 8 18 -6
~ckli 1 5 2 -2 15 4 18 -2
~ckne 1 2 13 4
~ckru 11 -2 14 2 16 -2 18 8
~cks> 3 -5 4 2 6 10 8 -2 14 3 17 -2 18 4
~ckt> 0 -3 9 -4 10 2 13 3 14 2 15 -2 16 4 17 11 18 -10
~ckwu 1 2 11 2 18 3
~cle> 18 3
~clea 0 2 4 2 7 -2 9 7 16 -6
~clis 4 9 14 4 16 -2 18 -4
~clos 8 -5 12 -2 17 5 18 5
~clot 13 2 14 4
~code 8 -5 11 4 15 2 18 6
~cold 5 6 9 4 11 7 16 -2 18 -8
~coll 17 2 18 4
~com> 15 6 18 -5
~come 1 6 5 -3 7 3 8 3 10 -3 11 2 12 3 13 -2 14 -3
~comi 1 7 2 -2 6 2 7 5 9 -4 13 -2 15 -2 18 -2
~comm 2 2 4 4 7 -2 12 2 18 4
~comp 1 4 14 -2 17 -2 18 7
~conc 6 -5 14 4 16 6
~cond 2 3 9 -3 14 2 15 -2 16 -2 18 6
~conn 7 -3 9 -2 18 7
~cont 5 -2 9 4 14 -2 16 6 18 -3
~cony 1 -3 4 -3 5 6 8 -2 11 -2 15 -2 16 5 18 7
~cook 0 9 16 7 17 -4 18 -4
~coot 15 2 16 -3 18 6
~corn 2 2 14 4 16 -4 18 4
~corr 1 4 9 -3 14 -3 16 3 17 8 18 -4
~coul 2 -3 5 -3 6 2 9 -4 10 4 12 -5 14 11 16 -4 17 -3 18 7
~coun 6 2 14 -4 18 7
~cove 1 -2 2 10 6 -2 10 -2 14 9 16 -2 18 -3
~crac 1 3 2 -2 6 3 9 2 10 -3 14 11 15 8 16 -4 18 -11
~crea 4 6 5 5 6 8 12 -3 16 -2 17 -2 18 -7
~cred 4 -3 15 2 18 4
~cret 6 -5 14 4 16 6
~cris 6 -3 14 -2 16 2 18 6
~cros 2 10 3 -3 9 -2 10 16 14 -6 16 -2 18 -5
~crum 14 8 18 -4
~cted 7 2 9 2 16 2
~ctio 2 8 7 -3 9 -3 10 5 12 2 16 -2 18 -2
~ctly 5 3 12 2 14 -2 18 5
~ctor 0 3 1 -2 15 7 18 -3
~ctri 9 -2 10 3 14 -2 16 3 18 5
~cts> 8 2 14 -5 15 2 16 -2 18 7
~cupb 14 4
~curr 14 -3 18 3
~curt 1 21 4 -2 14 15 18 -20
~cut> 4 3 7 -2 10 5 14 -3 15 2 16 5
~cycl 4 9 14 4 16 -2 18 -4
~dach 1 8 6 13 14 -9 16 -4 18 -4
~dame 1 2 6 4 14 -2 18 3
~damn 18 5
~damp 14 3
~dang 0 -2 4 -2 6 9 14 5 16 -3 18 -3
~dank 1 7 9 -2 14 -6 16 -4 17 -2 18 12
~dann 1 2 6 4 14 -3 16 -4 18 5
~dara 2 2 10 -2 14 5
~dark 6 -2 10 9 18 -2
~das> 6 2 7 2 10 -2 12 -2 16 2 17 -3 18 6
~dass 1 2 14 -3 18 4
~date 14 -2 15 15 17 -3 18 -7
~daue 5 -3 6 3 14 -2 18 9
~daug 7 2 11 -2 18 6
~day> 1 -6 3 -2 4 -3 5 -2 6 3 10 4 14 -5 18 15
~days 0 2 9 5 12 2 14 -3 18 -2
~ddle 5 20 7 -2 10 -2 14 -6 16 12 18 -12
~ddre 5 3 6 -3 7 3 12 -2 18 5
~dead 6 17 7 -2 14 -8 15 2 18 -3
~deci 18 4
~deck 6 4 9 8 10 5 14 2 15 -2 16 9 18 -15
~ded> 1 2 4 2 7 6 8 6 9 5 13 -2 14 -2 15 -6 16 -8 17 -2 18 3
~deep 0 -2 6 -3 14 7 18 2
~defe 8 -2 10 19 12 -3 14 -13 15 2 16 4 18 -3
~defi 16 -2 18 6
~deli 0 4 5 2 12 -2
~delt 7 6 9 -5
~dem> 1 3 2 -2 4 -2 5 2 8 -2 9 3 10 -3 11 -2 12 2 13 -2 16 5 17 -3 18 2
~demn 6 2
~den> 5 -2 7 -2 9 2 13 -2 14 6 16 5 17 3
~dent 1 2 9 3 16 -2 18 3
~der> 1 -2 2 2 5 -2 6 3 14 5 16 2 17 -2 18 -6
~dere 6 2 14 5 15 2 16 -3
~dern 7 -2 9 2 18 2
~ders 0 10 6 -3 7 -2 9 -2 13 2 14 -3 16 2 17 5 18 -2
~dert 7 3 9 -2 13 4 16 -2 18 3
~derz 11 2
~des> 12 2 14 -2 16 -2 18 2
~det> 6 9 7 -3 9 2 11 16 13 3 14 -7 16 -2 18 -10
~dete 0 2 1 -2 14 -7 15 8 18 2
~dewa 7 -5 9 8 10 -2 14 2 16 10 18 -5
~dge> 7 -3 9 -3 11 -2 13 9 14 9 16 3 18 -7
~dges 0 14 7 -3 12 2 18 -7
~diat 7 4 9 -3 11 14 16 -4 18 -3
~dich 9 13 14 -5
~die> 0 -3 3 -2 4 -2 6 3 7 2 9 -2 10 2 14 2 16 -4 18 2
~dien 5 -4 7 3 14 5 16 -3 18 6
~dier 1 -9 4 2 15 2 18 7
~dig> 4 -2 10 4 14 -2 18 4
~dige 0 2 7 2 13 2 14 -4 18 4
~digt 6 -3 14 16 16 -3 18 -3
~ding 3 5 4 7 5 -2 6 6 7 2 8 4 9 -2 14 -13 15 -2 16 -4 17 -4
~dire 10 -2 12 2 18 8
~dirt 0 3 13 4 14 9 16 -7 18 -2
~disa 7 5 15 17 16 -3 18 -11
~dish 6 2 13 6 14 -2
~dit> 4 -3 15 2 18 4
~dium 14 -2 18 10
~dle> 1 2 5 6 7 -2 10 -2 14 -4 16 12 18 -6
~dlic 12 2 17 6 18 -2
~dlun 18 3
~dly> 1 6 8 -3 14 -2 16 -2 17 5
~dnes 6 5 12 2 14 -2 18 2
~dnis 6 2 14 -3 16 2 18 2
~does 0 -3 1 2 2 -2 3 -2 5 -4 6 -2 7 -2 9 5 10 8 11 -2 12 7 13 10 14 -5 17 -3 18 -7
~dog> 14 -2 16 2 17 8 18 -2
~done 5 4 12 -3 14 -2 16 -3 18 10
~dont 1 3 8 -4 13 3 14 -2 16 -3 17 5
~door 3 3 5 7 7 -2 8 5 9 -3 10 -3 11 -2 12 -2 14 10 16 -4 17 3 18 -9
~dor> 1 3 9 -3 14 -3 16 3 17 8 18 -4
~dort 2 2 5 -2 8 3 9 -3 15 3 18 2
~dose 4 2 10 5 18 -3
~dow> 2 -2 6 6 14 2 16 2 18 -2
~down 2 16 5 -4 6 2 7 13 9 -2 10 -5 12 7 14 6 15 -2 16 -4 17 -2 18 -17
~drah 2 -2 14 4
~drai 7 -2 9 -3 12 3 13 3 14 5 16 3 18 -4
~dran 2 2 6 -3 14 -2 15 -4 18 8
~dreh 0 13 1 -3 11 5 13 -7 15 6 16 -2 18 -7
~drei 5 -3 6 3 18 4
~dren 1 -2 2 2 4 -2 6 6 14 -4 18 5
~dres 5 3 6 -3 7 3 12 -2 18 5
~dril 17 4 18 4
~drin 0 -2 5 -4 7 -2 9 7 10 -2 11 14 14 2 16 -3 18 -2
~drip 9 10 18 -3
~driv 6 -2 9 -2 14 14 15 -2 16 -3
~droh 3 11 4 2 14 -2 18 -3
~droo 1 -3 2 -2 8 -3 14 5 15 3 16 3 18 -2
~drop 4 -2 6 4 7 -2 11 2 14 -4 16 -3 18 9
~druc 7 8 9 -9 10 5 18 3
~dry> 7 -2 13 18 18 -7
~drye 13 6
~dump 7 3 14 -3 16 4 18 -3
~dunk 0 -2 7 -2 10 22 14 -2 16 -2 18 -11
~durc 4 -2 6 7 10 2 14 -2 16 -4 18 4
~duri 17 -8 18 8
~dusc 7 2
~dvan 8 3 14 -2 16 -2
~dweg 6 5 7 -6 9 13 14 -7 18 -2
~each 5 18 6 -3 8 2 9 2 14 -5 17 2 18 -11
~ead> 0 5 4 3 6 12 7 -9 9 9 10 6 14 -6 16 -6 18 -6
~eadi 7 4 9 -3 10 5 18 -4
~eady 6 3 7 3 9 -3 14 -2 18 3
~eagi 4 3 9 -4 10 7 18 -2
~eak> 7 5 9 15 11 -2 18 -11
~eaki 2 4 3 9 5 -4 6 6 7 -5 9 4 10 -2 11 3 12 3 14 -3 18 -9
~eaks 9 -4 13 4 14 11 15 5 18 -8
~eall 1 2 6 2 14 2 16 -4 18 4
~eam> 6 2 7 3 9 -2 14 -2
~eami 4 6 5 5 7 5 12 -2 18 -6
~eane 4 3
~eani 6 2 10 -2 14 11 16 -2 18 -4
~eapo 3 -2 18 5
~ear> 4 -2 5 5 6 -3 9 -2 10 2 11 5 12 -5 14 4 15 4 16 -2 18 -4
~earl 4 -10 6 4 16 -2 18 11
~ears 3 -3 7 -9 9 2 14 4 18 6
~ease 2 -2 4 -4 5 4 6 -2 7 -2 8 -3 9 4 11 -2 17 2 18 8
~eat> 9 4 11 -3 13 4 14 -2
~eate 1 4 11 -2 16 2 17 -2 18 5
~eath 1 6 4 7 7 -3 14 -2 16 -2
~eati 0 -3 2 -2 11 16 14 -2 17 2 18 -4
~eave 16 5 18 -2
~ebel 3 -2
~eben 5 -3 6 -3 8 -2 9 -3 10 -2 13 2 14 5 15 -2 17 3 18 8
~ebod 4 2 5 -2 6 -3 12 -5 15 3 16 7 17 -2 18 2
~ebra 1 2 10 4
~ebro 1 -2 4 2 6 7 9 11 10 -3 13 2 14 3 16 -7
~ebse 2 3 6 -3 18 3
~ebsi 18 3
~ecau 17 2
~eces 14 -5 16 6
~echn 14 5 18 2
~echt 0 5 7 -2 9 3 10 -2 11 -2 13 2 14 -3 15 -2 16 4
~ecid 18 4
~eck> 7 -2 14 3 15 -2 16 -2 18 7
~eckd 10 6 18 -2
~ecke 6 7 7 -2 9 9 10 -3 16 6 18 -8
~eckt 0 -2 12 2 14 -3 16 8
~ecom 2 2 4 5 18 2
~econ 2 3 9 -3 16 -2 18 7
~ect> 1 2 9 -2 16 -3 18 9
~ecte 7 2 9 2 16 2
~ecti 7 -2 9 -3 10 10 12 2
~ecto 0 3 1 -2 15 7 18 -3
~ectr 9 -2 10 3 14 -2 16 3 18 5
~ects 8 2 14 -5 15 2 16 -2 18 7
~edem 14 7 18 -3
~eden 5 3 8 3 15 4 16 -2
~eder 2 2 5 -2 8 13 9 -2 11 4 13 -2 14 -6 15 -2 16 -3 17 -2 18 7
~edge 14 10 16 4 18 -7
~edie 5 -4 7 3 14 5 16 -3 18 6
~edig 10 2 18 4
~edin 4 5 11 2 18 -3
~edit 4 -3 15 2 18 4
~edne 6 5 12 2 14 -2 18 2
~edro 1 -3 2 -2 3 10 8 -3 14 4 15 2 16 2 18 -4
~eds> 2 -3 7 -4 9 20 10 -2 14 12 15 4 17 -2 18 -17
~eed> 0 -2 8 -2 10 5 11 3 14 -4 16 3 17 -2 18 7
~eedi 4 5 11 2 18 -3
~eeds 2 -3 6 2 7 -2 9 18 10 -2 14 12 15 4 17 -2 18 -17
~eehr 6 4 14 -2 18 3
~eek> 14 2 16 -3 17 2 18 4
~eeke 4 2 6 2 9 -2 16 -2 17 5
~eeks 9 2 16 4 18 -3
~eems 7 5 15 2
~een> 0 -2 5 17 6 -3 12 -3 14 -2 15 5 17 -2 18 -3
~eep> 0 -2 7 -2 9 -3 10 -2 11 -6 14 2 15 11 17 2 18 3
~eepi 14 -2 16 3
~eeps 4 -2 5 -5 9 5 10 -8 11 15 12 2 14 6 17 -7
~eer> 1 -3 12 5 15 3
~eere 1 4 9 2 16 6 18 -4
~ees> 3 -5 4 2 6 3 10 2 14 -2 15 2 16 -2 18 5
~eet> 0 3 3 3 6 2 7 -2 8 20 9 -2 11 -2 13 -2 14 -9 15 -5 16 -3
~eeti 15 -2 18 7
~efah 6 16 14 -3 16 -3 18 -2
~efal 5 2 6 -12 8 -2 9 -3 10 3 12 -2 14 9 16 -3 18 9
~efek 8 -2 10 19 12 -3 14 -13 15 2 16 4 18 -3
~efga 7 15 9 -3 18 -8
~efib 16 -2 18 6
~efka 15 5 18 -2
~efor 4 -3 5 -6 6 2 12 3 14 -2 16 -3 18 13
~eft> 0 6 1 -4 3 -3 5 -4 6 -4 8 -3 9 -2 10 5 12 -6 13 -4 14 -5 16 16 17 -2 18 13
~efun 3 -6 18 7
~egan 14 4 18 2
~egar 5 3 8 -2 18 2
~egeb 12 2 14 -3 18 6
~egel 5 -6 6 15 12 8 14 -3 18 -7
~egen 1 -2 3 8 5 -2 6 7 7 -2 9 5 10 -3 12 4 13 -4 14 -5 16 9 17 3 18 -15
~egie 1 2 5 2 12 -2 18 4
~egne 6 7 9 3 18 -6
~egt> 7 -2 10 2 15 -2 16 16 18 -2
~ehan 12 8 14 3 16 -2 18 -4
~ehe> 1 2 2 4 16 -2 18 2
~ehen 0 2 6 -3 8 2 9 -2 10 2 11 4 15 2 16 -2 17 -2
~ehin 0 3 5 6 9 -2 10 -2 13 -2 16 3 18 -4
~ehle 6 -3 9 -3 13 3 14 11
~ehlt 14 6 15 2 16 3 18 -5
~ehme 7 2 14 2 16 -2 18 4
~ehn> 7 4 9 -2 14 3 18 -2
~ehr> 3 -2 6 -5 7 11 9 -3 10 -5 12 2 15 -2 16 4 18 8
~ehrf 1 2 18 2
~ehrt 6 4 14 -2 18 3
~ehru 14 -3 16 3 18 5
~eht> 0 -3 1 8 3 -2 5 2 7 3 10 -4 11 -2 12 3 14 -3 15 3 16 6 17 -2 18 -7
~ehwe 6 -3 7 -2 8 -2 14 11 16 2 18 -2
~eibe 6 2 8 5 14 -5 15 2 16 -5 18 4
~eibt 10 2 13 2 16 3
~eich 6 -5 9 -3 14 5 15 -2 18 10
~eid> 1 2 7 3 14 -2 18 3
~eide 3 2 4 -2 6 -3 9 -2 10 8 11 -2 14 -3 16 6 18 4
~eier 6 -2 7 2 9 -2 14 2 17 -2 18 5
~eife 18 3
~eige 5 -5 12 5 16 2 17 3 18 -2
~eigh 1 -8 5 -3 6 -6 7 2 9 2 14 -4 15 -5 16 2 17 12 18 11
~eigt 1 9 6 5 11 5 13 3 14 -7 16 -2 18 -6
~eil> 5 -2 16 2 18 3
~eili 0 -2 1 2 2 4 6 12 7 2 9 -4 10 -2 18 -5
~eilt 18 3
~eim> 0 -5 13 4 16 -4 18 6
~eime 1 -2 13 -5 14 -2 16 20 18 -3
~ein> 0 3 2 -2 3 -2 5 -3 6 2 7 -4 8 -2 10 -6 11 2 12 2 13 -2 14 4 16 6 18 3
~einb 8 2
~eine 1 -2 2 3 3 5 4 3 6 -8 7 -5 8 5 9 -2 10 4 11 -2 12 3 14 -2 17 -2
~einf 9 7 14 -3 16 -2 18 7
~eing 8 -3 9 -3 14 5 16 -4 17 -2 18 6
~eini 6 -3 9 3 14 2 18 2
~eink 5 -2 7 -2 16 22 18 -11
~einm 1 -3 4 -2 9 3 16 -2 18 8
~eins 2 10 6 16 10 -6 14 -8 16 -2 18 -4
~eis> 5 -5 13 2 18 6
~eise 17 3
~eiss 1 10 6 8 9 -2 10 2 13 2 14 -6 15 -2 16 -5
~eist 4 5 13 2
~eit> 0 2 3 2 4 -2 5 2 6 -3 7 -3 8 -2 9 2 10 -3 11 -2 14 -3 15 -3 16 21 17 -2 18 -7
~eite 2 2 10 -3 12 -2 14 -3 16 -2 18 10
~eitp 3 -2 7 3 9 2 14 -3 18 5
~eits 3 -2 4 2 18 4
~eitu 0 3 1 2 14 -2 17 -3
~eizk 11 2
~eizu 11 19 14 -2 18 -7
~eken 4 2 6 2 9 -2 16 -2 17 5
~ekom 6 7 7 -2 14 -2 16 -2 18 4
~eks> 9 2 16 4 18 -3
~ekt> 10 17 14 -12 15 2
~elac 3 -6 4 3 15 3 17 -3 18 4
~elan 6 10 10 -3 14 5 15 -2 16 -2 18 -2
~elbe 0 3 7 -2 9 -3 16 3 18 4
~elco 1 4 8 2 10 -2 16 -2 17 2 18 3
~elde 1 2 14 -7 15 11 16 -2 18 4
~ele> 4 2 13 2 14 -2 17 -3 18 11
~elec 9 -2 10 3 14 -2 16 3 18 5
~elen 1 8 6 2 12 2 14 -5 16 -2
~elev 12 11 18 -5
~elf> 4 2 14 -2 15 20 18 -12
~ell> 0 4 1 -5 2 2 4 -2 6 2 7 -2 9 -2 10 4 11 -3 13 4 14 -4 15 3 16 2 17 -3
~ella 0 2 1 -4 4 4 6 -2 7 -3 9 -2 12 8 18 4
~elle 0 4 3 -2 4 -2 5 -2 6 2 7 7 8 -2 9 -4 10 4 11 -2 14 5 17 -2 18 -3
~elli 4 9 9 12 14 -3 18 -9
~ello 0 12 5 -2 7 -2 8 2 9 -2 14 -2 16 -2 18 4
~ells 0 -3 11 4 13 3 16 8 18 -5
~ellt 3 -2 5 -5 10 3 12 3 14 -2 17 3 18 7
~eln> 6 -8 10 5 14 14 16 -2 18 -4
~elp> 1 -3 4 3 7 -2 8 4 9 5 16 -2 18 5
~elpl 6 2 9 2 14 -4 16 4
~els> 3 -2 6 6 7 3 9 -3 14 -7 15 16 18 -11
~elt> 0 2 1 2 2 10 9 7 10 -2 13 -5 15 -2 16 -3 17 6 18 -14
~ely> 12 3 14 -2 17 2 18 4
~eman 3 2 5 3 10 -2 12 -3 13 -3 14 -2 16 2 18 8
~embe 7 2 16 -2 18 3
~embl 14 4 18 2
~emel 14 -7 15 2 18 7
~emem 6 2 14 2 16 -3 18 4
~emen 1 -3 2 -2 7 7 9 2 12 3 14 3 18 -5
~emmt 7 -5 9 6 13 2 14 13 16 -2 18 -6
~emmu 7 3 9 -3
~emne 6 2
~empf 6 -2 9 -3 10 22 16 -2 18 -8
~empt 5 -2 9 4 12 2 18 -2
~ems> 7 5 15 2
~emut 5 -5 14 3 18 4
~enab 9 10 18 -5
~enan 3 2 7 -2 17 9 18 -4
~enau 13 2 18 5
~ence 6 -2 14 13 18 -4
~ench 1 -2 14 5 16 -2 18 2
~ency 12 5 16 -2 18 2
~end> 0 -2 4 2 7 -3 9 -5 10 -2 11 10 16 -5 17 2 18 5
~ende 2 2 6 4 16 -3
~endl 6 3 12 2 16 -2 17 7 18 -3
~ends 3 -2 17 4
~ene> 2 2 6 2
~ened 6 4 7 -3 12 -3 14 -4 18 12
~enen 0 13 2 2 16 -8
~ener 10 3 14 -9 15 2 18 5
~enev 0 2 2 6 9 -2 11 -2 13 -3 15 6 18 -3
~enge 4 4 13 4 14 -4 18 2
~enha 1 10 6 -4 7 -3 12 -2 16 5 18 2
~enin 1 2 6 -2 10 2 16 -2 18 2
~enke 1 2 5 2 12 -2 18 3
~enko 5 -5 13 2 18 5
~enkt 6 10 9 -2 14 4 16 -2 18 -4
~enla 2 2 17 11 18 -5
~enn> 1 -3 2 9 7 -3 18 2
~enne 11 20 14 -2 18 -9
~ennt 1 9 9 2 10 6 14 -2 16 -2 18 -6
~enou 8 19 14 -4 18 -6
~enra 14 -7 15 2 16 5 18 3
~ens> 1 -2 13 2 17 -4 18 9
~enst 6 7 14 -3 15 -2 16 6 18 -3
~ent> 1 9 2 -2 5 -3 6 2 7 5 9 -2 10 -3 11 -2 13 -2 14 2 15 -2 16 -5 17 -2 18 6
~enti 7 6 8 2 9 2 14 -3 18 -3
~entl 0 -3 5 10 9 2 11 3 12 -8
~entr 2 -2 6 10 9 -3 10 -2 11 -2 14 3 15 4 16 5 17 -2 18 -3
~ents 5 4 16 -2 18 4
~enun 7 2 14 2 16 -3 18 3
~eone 3 7 4 -4 5 -2 6 -3 7 -2 8 -2 12 3 14 -3 15 6 16 4 18 -3
~eopl 14 7 15 -2
~epai 1 -3 9 5 12 2 14 4 18 -5
~epar 1 -3 6 -2 9 2 12 2 16 2 18 3
~epfl 18 5
~epin 14 -2 16 3
~epla 2 -3 7 5 9 5 16 -3 18 -3
~eply 6 2 8 2 14 3 16 -2 18 2
~epor 6 -2 10 2 18 3
~eppe 1 9 6 5 7 2 9 -3 12 -2 14 -6 16 3
~eps> 4 -2 5 -5 9 5 10 -8 11 15 12 2 14 6 17 -7
~ept> 1 -3 13 4 15 3
~epte 7 2
~erad 10 -3 18 7
~eral 7 3 9 -3 14 6 16 -3 17 2 18 -3
~eran 1 -3 7 -7 9 3 13 5 14 -3 17 3 18 7
~erat 7 2 9 -3 14 11 18 -3
~erbo 14 3 15 11 18 -7
~erbr 18 3
~erbs 9 2 16 2 18 3
~erco 15 6 18 -5
~erd> 0 7 1 -3 2 16 11 -2 13 -6 18 -6
~erde 6 -2 9 4 14 12 16 8 17 10 18 -24
~erdg 0 14 7 -3 12 2 18 -7
~erdr 1 -3 9 2 15 7 18 -4
~ere> 0 -2 6 2 9 2 10 -5 11 2 14 -7 16 5 18 7
~ered 4 -2 9 -2 18 8
~erei 5 -2 16 -3 18 7
~eren 6 7 7 -2 8 2 10 -2 15 3
~eres 1 3 2 -2 5 9 9 -3 12 -5 14 5 15 -2 16 8 18 -7
~erfa 7 6 9 -3 13 4
~erfl 7 -4 9 6 16 5 18 -2
~erga 0 3 7 2 14 -3
~erge 5 -2 12 -8 16 2 18 9
~erha 5 -4 12 5 18 2
~erig 18 3
~erin 16 -2 17 7 18 -4
~eris 2 3 7 2 8 10 9 -3 10 -2 14 -3 15 -4 18 -2
~erke 14 8 18 2
~erla 1 -4 2 3 18 6
~erle 4 -3 14 2 18 7
~erly 8 -5 14 5
~erme 0 2 11 6 18 -2
~ermi 3 -2 7 -2 12 2 14 -2 17 -2 18 14
~ern> 0 5 6 -2 11 -2 12 -2 14 -2 15 -2 17 -6 18 12
~erne 1 -2 2 -3 10 11 16 -2
~ernm 4 3 6 2
~erou 0 -2 4 -2 14 8 18 -3
~err> 18 2
~erra 1 -9 6 -4 14 3 15 6 16 -3 17 2 18 10
~erre 6 3 9 -2 12 2 14 -3 15 6 16 -3 18 2
~ers> 0 7 1 -8 6 -3 9 -3 11 -3 14 2 15 5 16 -3 18 6
~ersa 5 -3 6 3 18 4
~ersc 7 -4 9 4 14 2
~ersi 0 -2 1 -4 7 -3 10 2 12 4 14 -4 18 11
~ersp 11 6
~erst 0 -4 6 8 7 -2 9 6 10 -2 13 5 15 -2 18 -2
~ert> 1 6 2 6 5 -2 6 -4 9 -3 14 4 16 3 18 -10
~erta 6 -3 7 2 9 -2 14 2 17 -2 18 5
~erte 3 -2 5 -3 6 2 10 3 18 7
~erti 1 4 6 2 12 2 14 -2 16 -2 18 3
~ertu 5 5 8 -5 14 5
~eruc 0 -2 1 2 7 -3 13 4 14 -3 16 -3 17 14
~eruf 18 2
~erum 3 3 4 -2 7 3 9 -2 16 18 18 -10
~erun 0 -2 1 -3 7 8 9 -2 10 5 14 -4 15 -2 16 -2 18 8
~erur 18 3
~erve 4 -3 18 5
~ervi 11 3
~erwa 1 -3 12 2 16 -3 18 12
~erwe 14 -3 16 6 18 2
~ery> 0 2 3 -4 7 -3 10 -3 11 -3 13 2 14 -2 15 3 17 13 18 -5
~eryb 5 4 12 -3 16 -2 18 5
~eryo 2 2 13 5 15 -2 18 3
~eryt 1 7 4 -6 7 12 16 2 18 -6
~eryw 0 -3 4 2 6 -3 7 4 9 -3 16 10
~erze 0 15 11 -2 16 -8
~erzi 4 3 11 2 18 -3
~erzl 1 2 11 2 18 3
~esch 0 7 2 -2 6 -3 9 -4 10 -7 11 -2 13 3 14 6 15 -4 16 3 17 -2 18 4
~esda 3 -3 6 4 10 -2 13 3 14 -2 18 5
~ese> 6 -9 7 -3 9 5 14 8 16 18 18 -13
~eseh 3 3 14 2 17 -2 18 2
~esen 6 8 9 -3 14 4 18 -2
~esh> 7 -2 9 -4 11 -6 16 2 18 12
~esid 1 2 3 6 6 3 16 -3
~esnt 5 -2 8 5 9 2 10 -3 11 -4 12 9 13 16 14 -4 15 4 16 -2 17 -2 18 -13
~espa 13 2 18 4
~espo 4 16 5 -2 9 -2 10 -3 13 5 14 -3 15 -2 17 -2
~espr 6 -3 12 3 18 2
~ess> 5 2 6 -3 7 2 12 -2 15 3 16 4
~essa 9 -2 18 5
~esse 3 3 5 -2 8 4 12 -7 13 2 14 -3 16 -2 18 10
~esst 7 -2 8 -3 9 2 13 3 14 8 15 -2 17 -3 18 3
~essu 6 -2 9 4 11 3
~est> 3 -2 6 2 10 4 11 -2 12 -3 14 -4 15 6 16 2 17 -2
~este 3 -2 5 -4 6 -2 9 -3 10 5 14 -5 16 2 18 12
~estn 12 2 18 3
~esto 6 7 8 -3 14 -6 17 7
~estr 1 -5 14 23 16 10 18 -17
~ests 1 -11 14 -3 15 -2 16 -2 17 6 18 15
~etal 2 2 5 13 14 -2 18 -8
~etan 18 5
~etbe 18 3
~ete> 6 -5 14 6 16 5
~etec 0 3 1 -2 15 7 18 -3
~eter 0 6 2 -3 7 2 9 3 10 2 14 -2 18 -4
~ethi 0 3 3 -2 4 3 5 -2 7 -3 9 -3 11 -2 12 -3 13 -3 15 -2 16 3 17 11 18 2
~etin 15 -2 18 7
~etri 12 2 18 3
~ets> 3 -3 5 -4 9 -5 10 2 11 10 12 5 13 5 14 -2 17 2 18 -2
~ett> 5 -4 7 4 9 -4 10 -2 14 18 16 -2
~ette 0 -2 5 -8 6 -2 9 2 10 -2 11 -2 12 9 14 -2 16 4 18 4
~etti 1 6 10 -3 12 2 14 2 16 -2 18 5
~etwa 7 -2 15 7 18 2
~etwe 5 12 9 -2 12 -3 18 -2
~ety> 14 2 18 3
~etzt 1 -6 4 -3 6 -3 14 9 18 8
~euch 1 3 10 4 18 -2
~eue> 1 -3 10 2 18 10
~euen 0 2 8 2 14 -3 16 -2 18 7
~euer 0 8 1 -2 6 -2 12 -2 14 -4 15 10
~eund 1 2 7 2 18 3
~eute 0 2 5 -2 6 5 8 -2 16 -2 18 7
~euzu 12 2 14 -3 18 6
~evat 12 11 18 -5
~evel 7 9 9 4 14 6 15 -2 16 -3 18 -7
~even 1 2 6 -2 10 2 14 2 16 -3 18 2
~ever 1 2 2 2 3 -3 4 -2 7 5 9 -3 10 -4 11 -3 12 -2 13 -2 14 3 17 9 18 -3
~ewal 6 -2 9 2 10 -2 14 8 15 -2 16 9 18 -5
~eweg 18 3
~ewer 7 -3 9 18 14 -3 18 -4
~ewit 9 5
~ews> 7 -2 9 -2 10 2 14 -2 18 10
~exac 5 3 12 2 14 -2 18 5
~exam 16 2 18 4
~exce 6 3 16 -2 18 3
~expe 0 -2 1 2 11 -2 18 4
~expl 1 7 18 -4
~ext> 1 7 14 -4 16 3 18 3
~ezah 9 2
~face 6 -5 14 5
~fach 4 -2 7 3 13 4 14 -2 15 -2 16 -2 18 4
~fahr 1 -2 6 8 7 6 8 -4 9 4 10 -3 12 8 14 -2 16 -4 17 -2 18 -6
~faka 7 5 9 -8 16 5
~fall 1 -2 6 -9 7 2 8 -2 9 -3 10 3 14 7 15 -2 16 3 17 -2 18 8
~fals 7 -2 9 2 18 3
~fami 4 3 9 -2 10 -2 13 2 14 -7 15 2 16 -2 18 11
~fan> 10 16 14 -2 18 -7
~fang 6 -2 10 24 14 -2 16 -2 18 -12
~farb 6 -3 13 -5 14 5 16 11
~fass 2 2 6 2 14 -2 16 3 18 -3
~fast 6 2 14 -5 18 10
~fath 4 5 14 6 16 -2 18 -2
~fee> 3 -2 12 -11 16 18 18 -4
~feel 2 3
~fehl 6 -3 9 -3 10 -2 13 2 14 15 18 -4
~feie 6 -3 7 2 9 -2 14 2 17 -2 18 5
~fekt 8 -2 10 19 12 -3 14 -13 15 2 16 4 18 -3
~feld 0 -2 7 -5 9 6 13 12 14 -2 18 -4
~fell 4 2 10 3 13 5 18 -4
~fen> 5 -2 6 2 7 2 11 -2 14 -9 15 7 17 4
~fenc 6 -2 14 13 18 -4
~fene 0 12 1 -4 2 2 16 -6 18 2
~fens 14 2 15 -2 16 8 18 -3
~fert 1 5 6 2 12 2 14 -2 16 -2 18 3
~fest 6 2 12 2 14 -4 16 -3 18 6
~fety 14 2 18 3
~feue 0 9 1 -4 14 -5 15 11 18 -5
~few> 9 4 11 2 16 -2
~ffe> 1 -3 3 3 6 2 18 3
~ffen 0 9 1 -4 6 2 7 2 10 -2 14 -7 16 -6 17 3 18 8
~ffic 0 3 5 -2 10 2 14 -3 16 -3 18 9
~ffne 15 4 18 2
~fft> 18 3
~fgar 7 15 9 -3 18 -8
~fgef 7 2 9 -2 14 -4 18 7
~fibr 16 -2 18 6
~fic> 14 -2 18 4
~fice 0 4 5 -2 14 -2 16 -2 18 5
~figh 3 8 7 -2 9 -2 10 -3 12 2 14 -3 16 -2 17 10
~fill 0 -2 7 9 9 -8 18 4
~film 1 -10 4 2 15 3 17 13 18 -3
~find 1 2 5 2 12 -2 18 6
~fing 7 5 14 -2 18 3
~fire 2 -2 5 -2 7 -2 9 -2 10 -2 12 -2 13 -3 14 4 15 10 17 2 18 5
~firm 5 -5 12 5
~firs 16 -2 18 6
~five 3 -3 13 4 18 4
~fix> 1 5 6 2 12 2 14 -2 16 -2 18 3
~fixe 12 -2 14 -2 18 6
~fkas 15 5 18 -2
~flac 5 -6 10 4 12 6
~flam 1 5 13 4 18 -4
~flan 18 5
~flas 9 -2 10 3 14 8 16 7 18 -8
~flat 0 -3 3 5 5 -2 7 -4 9 -4 10 2 11 2 16 -2 17 -2 18 7
~flec 14 3
~flic 12 4
~flie 7 -2 9 3 10 5 14 10 18 -7
~floo 4 2 5 5 7 4 12 4 13 -2 15 4 16 -7 17 3 18 -6
~flow 7 -2 8 -2 9 -4 15 -3 16 24 18 -5
~flur 1 -2 2 13 6 -3 8 2 9 -3 15 4 17 -2 18 -4
~flus 9 11 18 -3
~flut 7 -3 9 11 16 -4
~fnet 1 2
~food 1 3 6 3 16 -3 18 4
~foot 6 15 10 -2 14 -3 16 -4 18 -2
~for> 1 -3 3 -3 5 5 6 4 7 -9 9 2 10 4 14 -5 16 -2 17 -2 18 13
~ford 18 3
~fore 4 -3 5 -6 6 2 12 3 14 -2 16 -3 18 13
~forg 5 -2 12 14 18 -7
~form 5 2 6 -2 9 -4 10 9 12 -3 14 10 15 -6 16 -2 17 -2
~foto 0 -3 14 2 18 8
~foun 6 2 7 16 9 11 10 -2 11 -2 14 -5 15 -2 16 -4 17 -4 18 -4
~four 6 5
~frau 3 3 12 2 18 -2
~fres 7 -2 9 -4 11 -6 16 2 18 12
~freu 14 -2 18 7
~frid 7 -2 9 -3 13 9 16 3 18 -3
~frie 6 3 13 5 16 -2 18 2
~from 0 -2 2 3 6 -5 7 9 8 -3 9 -5 10 -3 14 7 15 -3 18 3
~fron 5 -2 6 12 8 -4 9 -3 10 -2 16 3 17 8 18 -6
~fruh 0 2 5 -2 7 -3 8 -2 14 2 18 8
~fter 1 -3 3 -2 13 3 14 5 18 2
~ftig 7 3 14 2 18 2
~ful> 1 3 16 -2 18 2
~full 0 -2 1 11 6 -2 7 -2 9 3 10 -2 11 -2 14 14 15 -2 16 -5 17 9 18 -13
~fund 3 -6 18 8
~funk 2 5 6 -2 10 24 14 -2 15 -3 16 -2 18 -12
~fur> 3 -2 9 4 16 -3 18 4
~furn 2 -2 5 -2 14 -6 16 7 18 10
~fuse 10 9 13 -4
~fuss 3 2 6 2 8 -3 9 2 14 9 16 -7
~futz 7 -3 9 4
~fzug 4 -2 5 3 8 -2 9 -2 10 2 12 15 14 -3 18 -5
~gab> 12 2 18 3
~gabe 0 2 2 2 6 -2 7 2 14 -3 18 3
~gade 12 2 18 2
~gain 1 -4 2 -3 3 4 5 -2 7 -4 8 -2 9 3 11 -2 12 5 14 2 15 -3 16 -2 17 -3 18 12
~gan> 14 4 18 2
~gang 3 3 6 3 8 -6 14 5 17 -2 18 4
~ganz 6 4 7 -6 9 8 14 -5 18 4
~gara 6 4 7 4 9 -4 10 3 14 4 16 7 18 -9
~gard 1 -3 5 2 7 -2 8 -2 10 2 15 -2 18 5
~gare 1 -3 16 10 18 -3
~gart 1 -5 9 9 14 -2
~gas> 0 4 11 -2 14 -2 16 2 18 8
~gasa 0 3 14 3 17 -3
~gasg 7 -3 12 2 13 5
~gash 0 -3 1 -3 11 2 13 8 18 -3
~gasz 9 -2 13 5 14 -2 16 -2 18 4
~gate 10 5 14 -3 16 6 18 -2
~gave 6 19 10 -2 14 -4 16 -5 18 -3
~gebe 7 2 12 2 14 -5 18 8
~gebr 4 2 6 6 7 -2 9 10 13 2 14 2 16 -7 18 -2
~geeh 6 4 14 -2 18 3
~gefa 5 2 8 -2 9 -3 10 2 12 -2 14 6 15 -2 16 -4 18 7
~gege 1 2 3 13 10 -2 12 2 14 -5 15 2 16 -2 18 -2
~geha 12 8 14 3 16 -2 18 -4
~gehe 2 3 8 4 10 2 14 -2 15 4 18 -3
~geht 0 -3 1 2 5 3 8 3 9 -2 10 -3 12 2 13 3 14 6 15 2 16 -3 18 -3
~gehw 6 -3 7 -2 8 -2 14 11 16 2 18 -2
~gel> 2 2 3 -5 5 -6 6 13 12 7 14 -4 15 3 16 -2 17 11 18 -11
~gela 6 9 9 -2 10 -3 14 4 15 11 18 -11
~geme 14 -6 15 2 18 7
~gemu 5 -5 14 3 18 4
~gen> 0 -2 1 4 3 4 7 -3 10 -4 12 3 13 -3 14 -8 16 16 18 -5
~gena 13 2 18 5
~genc 12 5 16 -2 18 2
~gend 0 -2 7 -3 9 -3 10 -2 11 16 16 -2 17 5 18 -3
~gens 9 2 15 4 18 -3
~gent 0 -3 5 8 10 -2 12 -8 14 8 16 -2 18 3
~geon 7 -2 16 8 18 -3
~gepa 1 -3 6 -2 16 2 18 6
~gepf 18 5
~gepl 6 -2 7 6
~ger> 0 5 3 11 8 -5 10 7 14 -7 16 -3
~gera 10 -4 14 8 16 6 18 -2
~geri 2 3 7 2 8 10 9 -3 10 -2 14 -3 15 -4 18 -2
~gern 18 2
~gero 0 -2 4 -2 14 8 18 -3
~gers 15 7 18 -4
~gert 18 4
~geru 0 -2 1 2 7 -3 9 -2 13 3 14 -3 17 13
~ges> 5 7 6 -2 8 17 12 -8 14 -6 15 -2 16 -2
~gesc 0 9 6 -2 7 -3 9 -2 10 -3 13 4 15 -3 16 -3 18 6
~gese 3 2 6 11 9 -2 14 3 16 -2 17 -2 18 -2
~gesp 6 -3 10 -2 12 2 14 -3 15 16 17 4 18 -8
~gess 5 -2 12 -8 18 10
~gest 1 -4 3 -2 5 -4 6 4 8 -3 9 -3 10 5 14 9 16 7 18 -3
~get> 3 -3 4 3 8 4 9 -4 10 -2 11 -2 12 3 13 3 14 -5 15 -2 16 -3 17 -2 18 10
~geta 9 7 10 4 16 -2
~getr 6 4 14 -2 17 4 18 -2
~gets 9 -7 11 11 13 5 14 -2
~gett 1 6 10 -3 12 2 14 2 16 -2 18 5
~gewa 7 -3 9 6 11 2 14 6 15 -2 16 -2 18 -2
~gewi 9 5
~gger 0 7 14 -4
~ghbo 1 -9 5 -3 6 -6 7 3 9 2 14 -2 15 -5 16 3 17 13 18 7
~ght> 1 2 2 -2 3 5 4 -2 5 -3 6 2 7 -4 8 -3 10 5 11 5 12 2 13 2 15 -6 16 -8 17 16 18 -13
~ghte 7 2 11 -2 18 6
~ghti 3 14 7 -2 10 -3 12 2 14 -3 16 -2 17 12 18 -8
~ghts 10 7 17 -8 18 6
~gibt 0 -5 1 -3 7 -7 9 -4 10 2 13 4 17 3 18 15
~gier 4 2 5 2 9 -4 10 5 12 -2 16 -2 18 2
~ging 1 13 2 2 6 7 9 -4 14 -6 16 -5 17 -5 18 2
~give 7 -2 11 -6 16 2 18 10
~givi 5 3 7 2 9 -2 12 -2 18 2
~gkei 0 -2 16 -2 18 6
~glas 6 -2 8 3 14 -13 16 10 18 3
~glei 5 -2 7 -2 18 7
~glic 3 3 18 2
~glin 4 10 6 9 14 -3 16 -5 18 -5
~gloc 7 -2 14 20 18 -10
~gluc 1 2 9 -2 11 7 14 -2
~gnet 6 7 9 3 18 -6
~goes 17 10 18 -5
~goin 1 2 4 3 6 3 8 5 9 -3 10 -8 11 12 14 -3 15 -2 16 -2
~gone 1 14 6 -3 8 2 15 -3 16 -7
~good 9 2 13 3 14 -4 15 -3 16 -2 18 4
~got> 0 2 2 15 3 2 10 -4 12 11 13 -8 14 -4 16 2 17 -2 18 -5
~gove 4 3 6 2
~grab 4 -4 7 -3 9 7 14 3 16 -2
~grea 18 2
~gree 8 -2 16 4
~gril 12 2 14 -2 16 3
~gros 4 3 6 5 7 -2 10 -2 14 -2 16 -3 18 2
~grou 5 4 10 9 12 -3 14 2 18 -5
~grus 1 2 14 -2 16 4
~gska 1 -2 2 3
~gstu 8 9 14 -3
~gues 1 -11 14 -3 15 3 16 -2 17 6 18 13
~gull 9 11 14 -4 18 -2
~gun> 3 -3 18 6
~gung 18 3
~gush 7 6 9 -4
~gut> 7 4 9 -2 14 3 16 -3 18 5
~gute 0 8 1 2 6 3 9 2 14 -4 16 -3 18 -2
~habe 7 2 9 2 10 -2 11 -3 15 15 16 -2 17 -2 18 -7
~hach 1 3 8 -3 14 5
~had> 3 -6 4 -5 9 4 11 -2 14 3 16 -2 17 -2 18 11
~hade 1 -4 14 -3 15 2 18 8
~hadi 6 -3 14 17 16 -2 18 -7
~haft 7 3 14 2 18 2
~hahn 0 2 7 2 18 -2
~halb 7 -3 9 7 16 -2
~half 5 13 10 2 13 3 14 2 16 -2 18 -11
~hall 1 2 2 -4 7 3 9 -4 10 8 18 -2
~halt 2 7 7 -3 9 2 10 4 12 2 14 6 16 -2 18 -11
~han> 7 2 9 2 16 2
~hand 1 14 2 -2 5 4 6 2 9 -2 10 -3 12 4 14 -4 15 -2 16 -5
~hang 2 2 5 3 9 -2 12 2 14 -11 15 3 16 8 18 3
~hank 1 -3 12 -4 14 -3 15 2 16 -4 18 14
~happ 1 3 4 -3 7 -3 11 2 12 -4 18 14
~hard 0 2 1 3 7 -14 10 2 14 9 16 -3 17 -2 18 8
~hare 11 2 18 6
~has> 1 2 2 -2 3 5 5 9 6 9 7 -3 9 5 10 -2 11 -3 13 -2 14 3 15 -3 16 -4 17 -5 18 -9
~hat> 2 5 3 -3 5 -2 7 5 9 -3 10 7 11 -3 13 -5 15 -3 16 3 17 -3 18 5
~hatt 10 -2 11 5 12 2 14 -3 18 7
~hauk 6 -2 14 10 16 -2 18 -2
~haus 0 -2 1 4 5 -3 6 -3 7 -3 8 13 10 -3 11 -2 14 6 17 -2 18 -4
~have 0 -3 1 10 6 -5 7 -6 15 -2 16 -3 18 11
~hbar 0 7 3 -2 4 -3 16 -2 17 15 18 -3
~hbod 1 5 18 -3
~hbou 1 -9 5 -3 6 -6 7 3 9 2 14 -2 15 -5 16 3 17 13 18 7
~hday 1 3 4 -3 11 3 12 -2 18 3
~head 0 8 6 -3 7 -10 9 10 10 9 14 -2 16 -3 18 -6
~hear 4 -3 5 9 10 2 12 -8 14 -2 15 4 16 -2 18 3
~heat 0 -4 2 -2 11 11 13 3
~heck 7 -2 16 3 18 3
~hed> 0 -2 1 4 5 3 8 2 10 -4 11 -2 12 9 14 -3 15 15 16 -5 18 -15
~hedg 14 -2 16 5
~heib 6 2 8 5 14 -5 15 2 16 -5 18 4
~heid 1 2 7 3 14 -2 18 3
~hein 18 3
~heis 1 -3 13 3 18 4
~heit 2 2 10 -2 14 5
~heiz 0 -5 11 15 14 -2 18 -2
~hell 5 -2 8 2 18 7
~help 1 -3 4 3 7 -2 8 4 9 5 16 -2 18 5
~hem> 6 -3 7 -2 9 -3 10 2 11 -5 17 2 18 13
~hen> 6 -2 7 3 9 5 13 -2 14 3 16 -3 17 -4 18 4
~hene 0 3 2 7 9 -2 11 -2 13 -3 14 -2 15 5 18 -2
~henk 18 2
~her> 1 -3 3 -3 4 6 5 8 6 -3 7 -3 8 -2 9 -3 10 -4 11 -2 13 4 15 6 16 -3 18 2
~herb 9 2 16 3 18 2
~herd 0 7 1 -3 2 16 11 -2 13 -5 18 -6
~here 0 -2 1 2 2 -2 5 2 10 -4 11 2 12 -3 14 -4 16 8 18 5
~herm 0 2 11 16 14 -2 18 -7
~herr 6 4 14 -2 15 7 16 -2
~hers 0 2 17 -2 18 7
~heru 0 -2 1 -5 3 2 4 -2 7 10 9 -3 10 4 11 -2 14 -4 15 -2 16 9 17 -2 18 -3
~herz 1 2 4 3 11 2
~hes> 6 7 8 5 14 -7 15 -6 16 16 18 -8
~heut 0 2 5 -2 6 4 7 -3 8 -2 18 6
~hey> 4 -2 9 -2 10 7 14 -4 15 -2 16 -5 17 10 18 3
~hgeb 6 7 9 -2 10 3 14 4 16 -2 18 -5
~hich 0 -2 1 2 6 -2 10 11 18 -4
~hick 1 2
~hied 5 4 16 -2 18 4
~hief 14 8 18 -2
~hier 1 -3 3 2 5 7 7 -2 9 -2 10 -2 12 -2 14 -2 16 4 18 5
~high 6 16 11 2 14 -9 15 2 16 -5
~hild 1 -2 3 2 4 -2 16 6 17 -3
~hile 4 3 6 3 9 -4 16 2
~hilf 1 2 3 2 4 3 5 3 10 -2 12 -2
~him> 5 10 12 -8 16 4 18 -2
~hin> 2 4 8 2
~hind 0 3 5 6 9 -2 10 -2 13 -2 16 3 18 -4
~hine 0 -3 2 4 7 2 9 -3 13 22 14 -3 16 -2 17 -2 18 -8
~hing 1 4 2 2 3 -2 5 -3 7 6 8 6 9 -6 10 -3 11 -2 12 -3 14 -5 15 -3 17 5 18 6
~hink 4 9 9 -4 13 2 14 -3 18 3
~hint 7 -2 9 -2 10 -2 12 5 14 -5 15 5 16 11 18 -4
~his> 1 -2 3 3 4 6 5 10 7 2 9 2 10 -2 11 -3 12 -3 14 -6 16 -4 17 -4 18 3
~hiss 0 10 13 -5
~hit> 0 15 3 3 4 2 6 5 7 -2 9 -2 11 2 14 -4 16 -3 18 -10
~hitt 3 12 17 -3 18 -5
~hlag 3 -4 4 -2 7 -2 8 3 14 7 16 -4 17 10 18 -3
~hlec 0 2 7 -3 9 5
~hlen 6 -3 8 -3 9 -3 14 10 18 5
~hler 0 3 9 -3 10 4 13 8 14 -3 16 -3
~hlie 8 2 13 3 14 5 15 -2 17 -3 18 3
~hlim 1 -2 11 -2 13 2 14 2 18 6
~hlos 8 7 9 -2 10 -3 13 2 14 -6 15 8 16 -2 18 3
~hlsc 9 -3 13 6 16 9 18 -5
~hlt> 0 -2 1 -7 7 -3 13 3 15 3 16 2 18 7
~hlus 1 -3 7 -7 8 14 9 4 14 -4 15 6 16 -2 18 -3
~hmas 9 2 13 6
~hmel 15 12 16 -2 18 -3
~hmen 7 2 16 -3 18 6
~hnar 7 2 9 4
~hne> 8 17 9 -2 14 -2 15 6 16 -2 18 -12
~hnel 1 -2 6 3 10 -2 11 -2 12 2 13 2 14 -2 16 -2 18 6
~hnen 7 -3 12 3 14 3
~hnun 0 -4 1 2 3 -2 8 8 9 2 11 8 14 -3 16 -2 18 -4
~hnzi 11 4 18 -2
~hoch 7 14 9 -8 10 -5 16 9 18 -6
~hock 16 2
~hoel 3 -6 4 3 15 3 17 -3 18 4
~hoes 10 -2 14 -2 16 -6 18 17
~hof> 3 2 6 2 7 -2 14 11 15 4 17 4 18 -16
~hoff 1 -3 6 2 18 5
~hofl 18 2
~hole 4 -2 7 -6 9 2 10 -2 14 24 16 -3 18 -7
~holi 15 -2 18 7
~holt 5 10 12 -2 14 -4 18 -2
~home 1 2 3 -2 13 3 16 -2 18 4
~hon> 7 4 9 -4 12 2 14 -2 18 6
~hone 4 -3 9 -3 14 -3 15 8 16 -2 18 9
~hool 7 2
~hop> 12 -3 18 8
~hope 18 4
~horn 14 -2 18 5
~hort 2 4 7 5 9 -4 17 -2
~hose 6 -2 7 3 9 5 18 5
~hoss 0 14 7 -3 12 2 18 -7
~hot> 1 9 7 -2 9 2 10 -2 11 10 13 2 14 -4 16 -3 18 -3
~hoto 1 -3 5 8 14 -3 18 5
~houg 0 5 3 -2 9 2 13 -3
~houl 1 2 7 -2 8 -2 14 -3 16 4 18 6
~hour 1 -2 5 17 12 -2 14 -2 15 -2 16 -2 17 4 18 -4
~hous 2 2 6 5 14 -3 16 -3 18 4
~hout 8 2 16 -2 17 10 18 -4
~how> 1 8 6 2 9 2 13 3 14 -4 18 -4
~howe 7 -11 9 15
~hows 11 4 12 4 13 4 15 -2 18 -3
~hpar 7 -2 9 2 18 3
~hran 6 -3 9 -2 10 -2 13 4 16 8 17 3
~hrau 6 2
~hrbr 0 -2 7 -7 12 2 14 4 18 5
~hre> 3 -2 9 5 10 8 14 -2 16 -2
~hrea 6 2
~hree 6 -2 10 3 15 -2 18 7
~hren 6 9 7 7 9 -2 10 -3 14 4 15 -2 16 -4 17 -7 18 2
~hrer 6 13 14 -5 18 -3
~hrew 13 2 14 -2 16 5 18 3
~hrfa 1 2 18 2
~hrli 14 3
~hroo 3 11 6 -3 7 4 10 4 14 4 18 -10
~hrou 2 3 7 9 8 4 9 -6 10 -2 14 -5 16 -2
~hrra 8 -5 14 2 15 6 16 4 18 -2
~hrst 2 2 12 14 16 -4 18 -7
~hrt> 7 -4 9 9 14 -4 17 2 18 4
~hrte 6 4 14 -2 18 3
~hrub 14 -3 16 3 18 5
~hst> 9 -2 18 7
~hte> 1 2 6 3 10 -3 13 2 14 -4 18 4
~hten 12 3 18 2
~hter 0 10 3 2 11 -2 13 -6 14 -2 17 -2 18 5
~htig 1 -3 6 2 8 -2 12 3 18 4
~htin 3 14 7 -2 10 -3 12 2 14 -3 16 -2 17 12 18 -8
~htli 12 2 14 -3 18 6
~hts> 0 -3 6 -2 9 -3 10 2 13 2 14 -2 15 -2 16 -4 17 13 18 4
~htun 7 -6 9 7 18 2
~huge 0 2 4 -3 6 2 8 6 10 2 11 -2 16 -2 18 3
~hule 16 2 18 5
~hund 7 2 9 -2 10 -2 12 -2 16 17 17 3 18 -8
~hurt 3 4 4 -7 9 3 14 3 18 4
~husb 0 4 3 -5 10 2 16 -2 18 7
~hut> 5 10 8 2 16 -2 17 7 18 -9
~hutc 0 3 3 2 10 -2 14 -2 16 5 17 -2 18 3
~hwar 1 9 6 -2 14 10 18 -8
~hwas 13 7
~hweg 6 -3 7 -2 8 -2 14 11 16 2 18 -2
~hwem 7 -3 9 6 18 -2
~hwer 4 3 8 -8 11 2 14 13 16 -2
~hwie 18 3
~hwin 0 7 11 -2
~hydr 14 -2 15 -4 18 8
~ian> 2 -2 10 -4 18 9
~iato 7 4 9 -3 11 14 16 -4 18 -3
~ibe> 6 2 8 5 14 -5 15 2 16 -5 18 4
~ible 13 3 14 -2 16 2 18 4
~ibri 16 -2 18 6
~ibt> 0 -5 1 -3 7 -7 9 -3 10 3 13 5 14 -2 16 2 17 2 18 13
~ice> 0 2 2 -2 3 -2 5 -9 10 4 14 -3 16 -2 18 15
~iced 0 2 8 -2 9 3 13 7 14 -4 16 3 18 -3
~ices 6 -2 18 2
~ich> 3 2 6 3 9 -2 10 -2 14 -2 15 3 16 -7 18 10
~iche 0 -2 1 -3 6 -2 7 -4 9 -4 10 3 12 2 14 13 15 -2 17 3
~icht 2 -2 5 2 6 -2 7 -3 8 -2 9 6 10 2 11 3 12 2 13 4 14 -3 15 -3 17 -2
~icia 2 -2 10 -4 18 9
~ick> 0 -2 6 5 8 11 14 -2 15 -4 18 -3
~icke 6 2 12 7 16 -3 18 -3
~icks 6 12 18 -5
~icle 6 3 18 3
~iday 15 -2 16 3 18 5
~ide> 1 7 3 6 4 -2 5 2 6 2 7 -5 9 4 12 -2 14 -2 15 -2 16 2 18 -8
~ided 18 4
~iden 1 2 4 -2 6 -3 16 5
~ider 3 2 9 -2 10 9 11 -2 14 -2 18 5
~idew 7 -5 9 7 10 -2 14 2 16 11 18 -5
~idge 7 -2 9 -3 13 10
~idor 1 4 9 -3 14 -3 16 3 17 8 18 -4
~ids> 7 -5 16 -2 17 8 18 2
~iece 14 -2 16 6
~iech 0 5 1 2 10 -2 13 4 18 -4
~iede 2 2 9 -3 11 5 13 -2 14 -3 16 -3 17 -2 18 14
~ief> 6 -7 14 6 16 6 18 -2
~iefg 7 15 9 -3 18 -8
~iefk 15 5 18 -2
~ieg> 17 -3 18 4
~iege 5 -6 6 12 10 -3 12 12 13 -5 14 -4 16 15 18 -15
~iegt 7 -2 9 -2 10 2 15 -2 16 17 18 -4
~ieht 1 16 13 2 14 -2 18 -8
~iel> 9 -2 14 2 16 2
~iele 1 6 4 2 9 -2 10 -2 14 -6 15 -2 16 -2 17 -3 18 10
~ielp 6 2 9 2 14 -4 16 4
~iema 1 -2 18 5
~ien> 7 4 9 -8 13 2 14 -3 16 3 17 4 18 2
~iend 6 3 16 -2 18 3
~ient 5 -5 14 3 18 4
~ienu 7 2 14 2 16 -3 18 3
~ier> 0 -2 1 -3 4 -4 5 6 7 -2 8 -2 9 -2 12 -2 15 -2 16 5 18 11
~iere 7 -2 8 3 9 2 15 4
~ieri 18 3
~iers 1 -11 4 2 15 3 18 8
~iert 2 -2 3 -2 5 2 6 -5 9 -2 10 3 15 -2 16 13 17 -3 18 -3
~ieru 5 2 12 -2 14 -2 18 6
~ies> 2 -3 4 3 6 5 10 -3 14 -6 15 2 16 -4 17 10
~iese 6 -11 7 -3 9 5 14 10 16 19 18 -13
~iess 7 -2 8 2 9 2 13 3 14 5 15 -2 17 -3 18 3
~ietb 18 3
~ife> 1 -2 3 7 4 8 6 -3 17 -3
~ifen 18 3
~iff> 2 -2 9 2 10 2 15 2
~ifft 18 3
~ift> 9 -2 10 -5 11 2 12 20 14 -3 16 3 17 -3 18 -5
~igad 12 2 18 2
~igar 1 -3 16 10 18 -3
~ige> 0 2 5 -5 6 -3 12 5 16 4
~igen 13 2 17 2 18 3
~igeo 7 -2 16 8 18 -3
~igh> 6 16 11 2 14 -9 15 2 16 -5
~ighb 1 -9 5 -3 6 -6 7 3 9 2 14 -2 15 -5 16 3 17 13 18 7
~ight 1 -6 3 9 4 -2 5 -3 7 -5 8 -3 10 8 11 7 12 3 15 -5 16 -7 17 13 18 -7
~igke 0 -2 16 -2 18 6
~ign> 4 -3 6 2 10 -3 14 9 15 -2 16 10 18 -4
~igt> 1 6 6 2 11 3 13 2 14 8 15 -2 16 -6 17 -2 18 -5
~igun 18 3
~ihre 3 -2 10 4 11 2 18 3
~ike> 2 -2 9 -4 14 -2 15 15 16 -3
~ikes 3 2 7 2 18 2
~ild> 3 3 6 -5 9 -2 10 -2 14 3 15 2 16 8 17 -2 18 -3
~ilde 0 10 6 -3 7 -4 14 -2 16 4 17 6 18 -7
~ildi 1 -2 7 -2 8 9 9 4 14 -6 18 3
~ildr 1 -2 2 2 4 -2 6 6 14 -4 18 5
~ile> 0 -2 4 2 5 -2 6 -11 14 16 16 11 18 -6
~iler 7 5 9 -3 11 11 15 -2 16 -3 18 -4
~iles 14 -2 17 2 18 5
~ilet 9 9 18 -3
~ilfe 1 2 3 2 4 3 5 3 10 -2 12 -2
~ilie 4 3 9 -2 10 -2 13 2 14 -7 15 2 16 -2 18 11
~ilin 0 -3 1 2 2 3 6 13 7 7 9 -4 10 -2 18 -8
~ill> 1 2 3 2 4 -2 6 -2 7 -3 14 3 15 -2 16 -4 17 -5 18 14
~illa 16 -2 18 6
~ille 7 2 9 -2 12 -9 16 15
~illi 7 2 17 6 18 -2
~ills 7 6 9 -6
~ilm> 1 -11 4 2 15 3 18 8
~ilte 6 5 14 -5 18 3
~ime> 12 -3 14 -3 16 -4 18 13
~imer 1 -2 13 -5 14 -2 16 20 18 -3
~imes 6 -2 10 4
~imme 0 -2 1 -2 5 -2 7 3 8 -4 9 -5 10 14 12 -2 14 -4 15 -2 16 -4 18 11
~immi 6 2 7 2 14 -2 16 2 18 -2
~immt 10 -6 13 5 16 10
~ince 0 -2 9 13 18 -7
~ind> 5 3 6 -2 8 -2 9 -3 12 -2 14 4 15 -2 18 7
~inde 0 4 2 2 12 3 14 -2 16 -2 18 3
~indi 12 5 17 -3 18 4
~indo 2 -2 6 5 14 4 18 -3
~ine> 0 -2 1 -2 2 15 3 6 5 -2 6 -9 7 -4 8 2 9 2 10 -5 11 -2 13 7 14 3 15 -2 16 2 18 -8
~inem 0 9 6 -2 7 -4 8 13 12 2 14 -9 16 -6
~inen 0 -4 3 -2 4 2 5 -2 6 -6 7 -4 9 -3 10 11 11 -2 12 5 13 2 15 2 17 -2 18 4
~iner 3 2 5 4 6 4 15 -2 18 -4
~infa 9 7 14 -2 16 -2 18 2
~info 5 4 12 -3 18 3
~ing> 1 2 3 3 4 2 5 -2 6 6 7 5 9 -2 11 2 13 -2 14 -3 16 -2 17 2 18 -7
~inga 6 2 8 -6 10 2 14 7 17 -2 18 3
~inge 0 -2 1 -2 2 2 4 -3 7 -2 8 10 9 -4 10 -3 11 9 12 -2 14 -3 15 4 16 -4 17 -2 18 4
~ingi 1 16 14 -2 16 -2 17 -6 18 2
~ings 18 2
~inig 6 -3 9 3 14 2 18 2
~inin 1 4 6 16 9 -2 14 -5 16 -3 18 -3
~inis 3 -2 14 -2 17 2 18 4
~inju 4 5 6 -2 13 2 14 -3 16 -2 18 5
~ink> 4 7 7 3 9 -2 14 -2
~inko 5 -2 7 -2 11 2 18 4
~inks 0 2 5 -2 16 5 18 2
~inkt 9 5 10 4 12 -2 14 -2 15 5 16 5 18 -6
~inma 1 -3 4 -2 9 3 16 -2 18 8
~inne 14 3 16 -3 18 2
~ins> 1 23 4 2 6 -2 7 -3 8 12 9 -8 10 -2 11 -2 15 -2 16 6 17 -2 18 -19
~insi 1 3 8 2 16 -2 18 2
~insp 10 12 12 3 18 -8
~inst 1 -2 4 -3 6 14 9 3 14 -5 15 3 16 -6 18 2
~insu 1 -3 7 4 18 2
~int> 14 7 18 -3
~inte 1 -5 2 -2 7 -2 9 -2 10 2 12 4 15 7 16 6 18 -3
~intm 18 5
~into 1 -4 3 10 7 2 8 6 9 -4 14 -6 16 4 18 -4
~inut 5 4 7 -7 9 -4 15 3 16 -3 18 7
~inzi 3 3 18 3
~ion> 0 -2 2 5 7 -2 9 -4 10 4 13 2 16 -4
~ipe> 0 9 7 3 9 3 18 -6
~ippe 4 7 9 -4 14 17 16 -4 18 -9
~ippi 7 3 9 5 18 -2
~ips> 2 -2 4 8 7 -2 9 6 10 6 11 2 13 -3 14 -2 18 -7
~ircu 2 4 17 -2
~ird> 0 -3 1 -2 4 -2 7 9 10 -3 11 -4 13 3 17 4 18 5
~ire> 5 -2 6 -2 7 -2 9 -2 10 -3 12 -2 13 -3 14 5 15 10 18 5
~ired 9 5 12 5 18 -7
~irek 10 -2 12 2 18 2
~ires 2 5
~irma 18 2
~irne 10 10 18 -3
~irro 5 -5 11 3 12 6 14 2 16 -3 18 3
~irs> 1 12 2 3 3 7 4 -4 5 -2 6 3 7 13 9 -4 11 -2 14 -8 15 -2 16 -7 17 6 18 -11
~irst 16 -2 18 6
~irth 1 3 4 -3 11 3 12 -2 18 3
~irty 0 3 13 4 14 9 16 -7 18 -2
~irwe 1 -7 16 9
~isas 7 5 14 2 16 -2
~isch 0 3 5 5 6 -2 9 11 10 -2 14 3 15 -2 16 -6 18 -4
~ise> 12 5 17 2 18 -2
~ish> 14 -2 16 11 18 -2
~ishe 6 4 10 -3 14 -4 15 14 16 -2 18 2
~ishw 13 7
~isis 6 -3 14 -2 16 2 18 6
~iss> 9 -2 10 2 13 3 14 3
~isse 2 3 6 11 8 8 9 -3 10 -3 14 -3 15 -4 16 -3 18 -2
~issi 0 9 1 -2 6 -3 8 -3 13 -4 14 20 15 -4 16 -3 18 -3
~isst 1 12 6 10 14 -6 16 -4 18 -2
~issv 6 2 14 -3 16 2 18 2
~ist> 1 -3 2 -2 3 -2 5 2 7 -3 8 -4 9 2 10 4 14 8 15 2 17 -2 18 -6
~iste 1 7 2 12 3 -2 4 4 6 2 9 -2 14 -6 15 3 16 -3 18 -11
~isun 13 2 14 -2 18 5
~itbr 18 6
~itch 6 -3 7 4 9 4 10 12 13 -2 14 -2 15 -2 16 -3 17 -3
~ite> 3 -2 5 -2 9 -2 10 -2 11 -2 12 4 14 -10 16 3 18 16
~iten 0 -2 16 -2 18 5
~iter 0 2 2 3 6 -2 7 2 10 -2 12 -2
~ith> 0 -3 5 -3 6 -5 9 -3 10 -2 12 3 14 3 17 8 18 8
~itho 8 2
~itpu 3 -2 7 3 9 2 14 -3 18 5
~its> 1 6 5 -3 6 7 7 8 8 9 9 -3 10 -3 11 3 13 -2 14 -8 15 -2 16 -2 17 -3 18 -6
~itsp 3 -2 4 2 18 2
~itt> 0 10 3 13 14 -3 16 2 18 -13
~itte 0 2 1 -2 3 -3 4 -3 5 -2 6 -4 9 2 11 8 12 -2 13 2 16 7 17 -2 18 -4
~itti 3 11 16 -2 17 -3
~ittl 11 3 12 2
~ittw 1 5 10 -3 18 7
~itun 0 3 1 2 14 -2 17 -3
~itur 2 -2 5 -2 14 -6 16 7 18 10
~ity> 10 2 16 4 18 -2
~itze 9 3 12 -2 18 2
~itzt 2 34 7 -8 9 7 10 -5 14 -3 16 -4 18 -12
~ium> 14 -2 18 10
~ivat 11 2 18 3
~ive> 3 -2 5 -3 6 -2 7 -2 9 -4 10 -2 11 -6 12 4 13 4 14 7 15 -3 18 13
~ived 7 -4 9 5 17 2
~iver 5 2 7 -9 9 -3 12 -2 13 3 18 14
~ives 3 -2 9 3 14 -2 18 3
~ivin 5 2 7 4 9 -2 12 -2 18 2
~ixed 12 -2 14 -2 18 6
~izko 11 2
~izun 11 19 14 -2 18 -7
~jahr 1 -3 7 -6 14 10 18 5
~jede 7 -2 8 15 10 -2 15 2 16 -2 17 2 18 -8
~jema 3 2 5 -3 10 -2 13 -4 14 -2 16 3 18 6
~jetz 6 -4 14 5
~jure 4 5 6 -2 13 2 14 -3 16 -2 18 5
~just 3 2 6 9 8 5 14 -4 15 -6 17 -2
~kabe 2 5 6 -2 10 3 14 -2 16 6 18 -5
~kali 7 5 9 -8 16 5
~kalt 11 22 14 -2 18 -14
~kame 1 -2 15 7 17 -3 18 2
~kana 9 8 14 9 16 -2 18 -5
~kann 0 3 1 -2 3 3 7 10 8 3 10 -3 11 -2 12 -2 13 -2 15 -2 16 -3 17 3
~kapu 2 -4 6 -3 8 -3 9 4 14 3 15 -2 16 3 18 7
~kart 1 5 10 -7 16 6 18 -2
~kast 1 -3 2 20 7 -3 9 5 10 -7 16 6 17 -2 18 -9
~kata 3 3 18 3
~kaum 7 -2 14 -2 16 5
~kay> 12 -4 15 5 18 2
~kdos 10 6 18 -2
~ked> 1 -3 2 -2 3 4 5 6 11 -2 15 9 16 -2 17 -2 18 -6
~keep 2 -2 4 -2 5 -5 10 -7 11 9 12 2 14 2 15 11 18 -2
~kehr 14 6 18 -2
~kein 0 -5 1 -3 6 -3 7 -2 9 5 10 15 11 9 13 7 14 -4 16 -3 17 2 18 -14
~keit 0 -2 16 -2 18 6
~kel> 0 -2 6 -2 7 -2 9 15 10 17 14 8 15 -2 16 -3 18 -18
~kell 0 4 3 -2 6 -2 7 8 9 -4 10 6 11 -2 14 -4 16 2 18 -3
~kelt 1 2 6 -3 9 14 10 -2 14 6 16 -2 18 -9
~ken> 0 -2 4 2 5 2 6 2 7 2 8 -3 9 -4 12 -4 15 -4 16 9 17 -3 18 4
~kend 4 2 6 6 9 -2 16 -4 17 5 18 -3
~kenn 7 2 9 3 16 -2 18 2
~ker> 0 7 7 -2 10 -2 12 2 14 9 15 -2 16 -5 17 -3
~kert 5 -6 10 3 11 5 12 5 18 -3
~kes> 5 -3 6 -2 10 -5 11 -2 12 9 13 9 14 6 15 7 16 -6 17 3 18 -14
~ket> 1 -2 7 3 8 4 9 -2 10 6 14 -5 16 -7 17 2 18 6
~kets 10 3
~kett 2 -2 10 9 13 -4 14 4 18 -2
~key> 1 -2 8 6 13 2 14 -3 15 -4 18 8
~kick 3 3
~kids 7 -5 16 -2 17 8 18 2
~kier 7 -2 9 2 18 5
~kill 4 2 14 -3
~kind 2 2 4 -2 6 -3 8 -2 16 -3 18 9
~king 1 -2 2 2 3 8 4 -2 5 -6 6 3 7 -5 9 11 12 3 14 -3 15 -2 16 6 17 -3 18 -9
~kipp 6 3 14 6 16 -5 18 -3
~kit> 16 -2 18 6
~kitc 6 -2 7 7 13 -2 16 2 17 -3 18 8
~kitt 3 -6 4 3 15 3 17 -3 18 4
~klap 10 -2 14 9 18 -3
~klar 1 9 6 3 14 -5
~klem 13 3 14 14 16 -2 18 -6
~kles 15 8 18 -6
~klin 1 3 4 -3 5 11 9 -2 10 -3 15 11 16 -2 18 -8
~knal 17 3
~kner 1 2 13 4
~knif 3 6 6 -2 17 -2 18 3
~knis 1 9 2 13 6 -2 14 -3 15 4 16 -2 18 -11
~knob 0 6 11 4 13 2 18 -3
~know 1 2 5 2 8 -5 9 2 10 -2 12 -2 13 2 14 -3 15 -2 18 10
~komm 5 3 6 3 7 4 8 5 10 -3 12 2 13 -2 14 -7 15 -4 17 -2
~kon> 6 -6 7 -2 11 2 14 9 18 7
~konn 6 5 14 -5 18 3
~konz 17 -8 18 11
~kopf 0 3 7 -7 9 8 11 -2
~korp 11 2
~kost 5 -5 13 2 18 5
~kpla 1 -3 10 2 16 21 18 -15
~krag 18 6
~kreu 12 2 14 -3 18 6
~krie 17 -3 18 4
~kruf 11 -2 14 2 16 -2 18 8
~kuch 5 2 7 7 9 -4 10 -3 16 -2 18 2
~kuhl 9 -3 13 6 16 9 18 -5
~kumm 0 10 1 -2 11 -2 13 2 14 -2 18 -2
~kurs 6 -2 10 5 14 -2 18 5
~kurv 18 4
~kurz 2 2 7 2 10 8 14 -3
~kwun 1 2 11 2 18 3
~lab> 6 15 14 -6 16 -2 18 -4
~lace 3 -5 4 2 9 -2 15 2 17 -3 18 7
~lach 7 5 14 -2 18 3
~lack 1 8 4 -5 5 -5 7 2 9 -3 10 17 12 4 14 4 15 -2 16 -3 18 -13
~lade 16 3 18 -2
~lag> 2 3 6 -5 14 10 18 -3
~lage 2 2 6 2 8 4 9 -3 10 -2 14 -8 15 8 16 -6 18 8
~lagl 7 -2 14 20 18 -10
~lagt 3 -6 4 -2 17 14
~lame 1 4 18 -2
~lamm 5 3 13 4 14 -3 18 -2
~lamp 2 12 10 15 12 -6 14 -2 18 -7
~lan> 4 -2 13 4 14 -2 18 4
~lanc 18 5
~land 1 2 6 7 10 -2 16 -5 17 -6 18 10
~lane 3 -2 10 4 18 2
~lang 12 3 14 -2 17 10 18 -2
~lank 14 2
~lans 6 5 14 -3 18 3
~lant 4 3 6 3 9 -4 16 2
~lanz 18 5
~lapp 6 6 10 -2 14 3 18 -3
~laps 14 4
~lar> 0 2 4 3 6 4 7 -4 9 -2 11 -2 14 -5 17 -2 18 10
~larg 5 2 6 -2 12 -2 14 -3 16 9
~larm 0 2 1 5 5 6 10 -4 12 -4 14 -2 15 9 16 -2 17 11 18 -13
~las> 10 2 14 -7 16 8
~lash 7 -3 9 3 10 4 18 -2
~lass 6 -2 8 5 9 -2 11 4 12 5 13 -4 14 -8 16 8 18 -4
~last 2 -2 4 -3 5 -3 6 -3 7 -6 9 -3 12 2 14 10 15 -3 16 7 17 -2 18 9
~lat> 0 -3 3 5 5 -2 7 -4 9 -5 10 2 11 2 16 -2 17 -2 18 7
~late 1 -3 5 -3 6 3 9 -6 10 2 14 -2 16 -3 17 3 18 8
~lato 16 -2 18 6
~latt 6 3 9 -3 14 13 16 -6
~latz 1 -3 3 -3 5 -2 6 -2 9 9 14 -2 15 -2 16 17 18 -4
~laub 1 -4 4 2 9 3 16 2
~lauf 7 2 9 11 10 -2 14 -5 15 7 16 2 18 -8
~laun 13 18 14 -2 18 -7
~laut 17 4
~lawn 6 -6 7 -2 9 13 16 -4
~layg 14 6 16 2 18 -2
~lbe> 9 -3 14 -2 16 3 18 5
~lcom 1 4 8 2 10 -2 16 -2 17 2 18 3
~lcon 1 -2 4 -3 5 6 8 -2 11 -2 15 -2 16 5 18 7
~ldat 17 -3 18 4
~ldec 14 10 18 -3
~lder 0 8 1 2 6 -3 7 -2 9 -2 14 -3 15 9 17 4 18 -8
~ldet 7 -2 9 3 14 -7 15 2 18 7
~ldie 1 -11 4 2 15 3 18 8
~ldin 1 -2 6 7 7 -2 8 8 9 4 14 -9 18 2
~ldre 1 -2 2 2 4 -2 6 6 14 -4 18 5
~leak 2 3 9 14 10 -2 13 3 16 -2 18 -10
~lean 0 2 4 2 6 3 10 -2 14 9 16 -4 18 -4
~lear 7 -2 9 8 12 2 16 -5
~leas 2 -2 4 -4 5 4 6 -2 7 -2 8 -3 9 5 11 -2 14 2 17 2 18 8
~leav 1 4 15 -2 16 5 18 -2
~lebe 13 2 17 -3 18 9
~lech 0 2 7 -3 9 4
~leck 14 3
~lect 10 2 14 -5 18 8
~led> 0 -2 1 5 9 -3 12 -2 15 -2 16 12 18 -6
~ledi 10 2 18 4
~leed 4 5 11 4 18 -4
~leep 0 2 17 -7 18 6
~leer 9 2 12 4 16 2 18 -4
~left 0 -2 1 -4 3 -3 5 -4 6 -4 8 -3 10 5 12 -6 14 -4 16 17 17 -2 18 14
~leib 10 2 13 2 16 3
~leic 6 -5 9 -2 14 8 18 4
~leid 3 2 9 -2 10 9 11 -2 14 -2 18 5
~leim 9 -2 14 -2 16 13 18 -3
~leit 0 4 4 4 14 -2 18 -4
~lem> 14 12
~lemm 13 3 14 14 16 -2 18 -6
~len> 1 2 6 -4 8 -3 9 -3 13 -2 14 10 15 -2 16 -2 17 2 18 3
~lent 6 3 16 -2 18 3
~ler> 0 5 1 -2 3 -2 4 -2 5 5 6 -2 7 8 9 -4 10 7 11 3 13 3 14 -6 16 -5 18 -5
~les> 0 -2 1 4 2 -3 7 -2 8 -2 10 3 11 -2 14 -8 15 3 16 10 18 2
~let> 5 12 9 6 12 -2 14 -2 16 2 18 -8
~lett 7 5 14 2 15 2 16 -2 18 -4
~letz 1 -7 4 -3 14 9 15 2 18 6
~leuc 1 3 10 5 18 -2
~leut 7 3 18 2
~leva 12 11 18 -5
~leve 7 9 9 4 14 6 15 -2 16 -3 18 -7
~lfe> 1 2 3 2 4 3 5 3 10 -2 12 -2
~lice 8 2 14 -2 15 3 18 3
~lich 1 2 5 -3 6 -2 7 3 8 -2 9 -2 14 -2 15 -2 16 4 17 2 18 5
~lick 0 -2 8 8 12 3 13 5 14 -7
~lida 15 -2 18 7
~lieg 5 -2 6 6 7 -2 9 -3 11 -2 12 3 13 -4 15 -2 16 25 18 -12
~lien 7 5 9 -8 13 2 14 -3 16 4 18 4
~lier 0 -2 4 -5 14 2 16 2 18 7
~lies 4 2 6 -9 7 -2 10 -2 13 2 14 10 16 -2 17 -3 18 6
~lift 9 -2 10 -5 12 21 14 3 16 2 17 -3 18 -6
~lig> 0 4
~ligh 1 -5 6 -3 7 -4 9 -2 10 4 11 12 12 6 13 4 14 9 15 -2 16 -7 18 -8
~like 0 2 7 2 9 -4 16 -3 18 10
~limb 6 3 16 -3
~limm 1 -2 11 -2 13 2 14 2 18 6
~line 2 24 9 -2 10 -6 16 -3 18 -2
~ling 0 -2 1 2 2 2 6 13 7 6 10 -2 11 -2 12 -2 15 5 16 -5 18 -14
~link 1 -2 5 10 7 -2 9 -3 10 4 15 5 16 -2 18 -4
~lipp 4 9 9 -4 14 -2 16 3 18 -2
~lish 6 5 14 -3 18 3
~list 4 9 14 4 16 -2 18 -4
~lit> 6 9 7 -8 9 7 14 -2 18 -2
~lite 6 2 12 4 14 -2 16 -3 18 2
~litt 11 3 12 2
~litz 2 38 9 -2 10 -6 14 -3 15 -2 16 -4 18 -13
~live 3 -2 7 -3 9 3 12 3 14 -3
~livi 7 2
~lkon 5 -2 6 -4 7 -2 11 2 14 10 18 6
~lks> 6 2
~llap 14 4
~llar 0 2 1 -4 4 4 6 -3 7 -3 9 -2 16 2 18 12
~llat 16 -2 18 6
~lle> 0 2 4 -2 6 -2 7 -3 9 4 14 11 16 -5 18 4
~llec 14 -4 17 2 18 5
~lled 0 -2 1 5 9 -3 12 -2 15 -2 16 12 18 -6
~llei 9 -2 14 -2 16 13 18 -3
~llen 3 2 6 -4 8 -2 9 -2 12 -2 14 9 15 -2
~ller 0 3 3 -2 6 -2 7 7 9 -3 10 6 11 -2 14 -3
~lles 1 6 6 4 9 -3 14 -6 17 -2 18 9
~llin 4 8 9 9 12 -2 14 -4 16 -2 17 4 18 -8
~llo> 0 3 7 -2 8 2 18 7
~llow 0 11 1 -4 9 -2 14 -2 17 5
~llra 1 7 14 -2 16 -2
~lls> 0 -3 4 -3 6 -3 7 2 9 -5 11 2 13 2 14 -3 15 -2 16 8 18 8
~llt> 3 -2 5 -4 6 -2 9 3 12 3 14 -3 16 2 18 9
~llte 1 2 10 2
~llwa 1 2 7 4 9 -2 16 3
~lly> 6 19 9 9 14 -10 16 -5 18 -3
~lmas 9 -2 13 5
~lmt> 1 3 2 2 16 -3
~loch 7 -7 14 26 18 -10
~lock 1 -2 4 -2 5 5 6 -2 7 -2 8 3 10 -2 11 -2 15 25 16 -4 18 -9
~lode 1 3 9 21 14 -6 18 -9
~lol> 14 -3 18 3
~long 1 3 14 -2 18 6
~lood 1 -2 4 2 7 3 9 4 10 3 13 -2 14 -2 16 -4 18 2
~look 1 3 2 -4 6 -2 7 -2 10 5 14 -3 18 9
~loor 4 3 5 6 6 -2 7 3 9 -3 10 -3 12 4 15 5 16 -4 17 4 18 -9
~loos 6 -2 9 2 14 6 16 -2 18 -2
~lose 8 -2 12 -2 14 6 15 5 16 -5 17 3
~loss 8 5 9 -2 10 -3 13 2 14 -5 15 8 16 -2 18 3
~lost 10 4 14 3 15 8 16 -3 18 -4
~loth 13 2 14 4
~lots 4 2 7 -2 14 -8 15 2 16 2 18 7
~lotz 7 5 14 -2 18 3
~loud 8 -4 13 4 14 -2 17 14 18 -6
~love 5 -4 12 -8 14 -2 16 -5 17 3 18 19
~low> 0 10 2 -2 7 -3 12 4 14 -3 16 7 18 -7
~lowe 1 -3 3 -2 8 -2 10 -2 15 -3 16 14 17 4 18 -2
~lowi 0 11 7 -2 9 -5 16 8 18 -4
~lowl 18 3
~lpla 9 2 14 -5 16 6
~lrau 1 7 14 -2 16 -2
~lrea 6 3 14 -2 18 3
~lsch 4 -3 7 -2 13 5 14 -2 15 4 16 8 18 -2
~lte> 1 4 2 6 6 2 9 -2 10 -5 16 3 18 -3
~lted 5 22 6 4 14 -9 18 -7
~lter 1 -3 10 12 14 -5 18 7
~ltho 3 -2
~luck 1 2 9 -2 11 7 14 -2
~lue> 3 -9 4 10 18 5
~luft 0 2 1 2 7 -3
~lug> 9 3 10 8 18 -5
~lumb 5 -5 9 -3 10 2 15 2 18 8
~lume 7 -3 11 2 14 -3 16 -2 17 14
~lung 1 2 5 -3 6 3 16 -3 18 5
~lur> 1 -2 2 13 6 -3 8 2 9 -3 10 -2 15 4 17 -2 18 -4
~luss 1 -3 7 -7 8 13 9 7 14 -4 15 6 16 -3 18 -4
~lute 7 -3 9 11 16 -4
~lve> 7 3 11 3 18 -2
~lway 1 2 7 4 9 -2 16 3
~lyin 4 8 7 -2 14 -5 16 8 18 -3
~mach 2 4 3 3 9 -3 10 -3 11 -2 12 -2 13 14 14 -4 15 -2 16 2 17 -3 18 -2
~main 0 5 6 -2 7 17 8 4 9 4 11 -2 14 -6 16 -3 17 -2 18 -10
~make 5 -2 6 3 9 -2 10 -2 12 5 13 -2 14 -3 15 15 16 2 17 -5 18 -6
~maki 3 2 14 -3 16 2 17 -2 18 3
~mal> 0 2 1 -3 4 -2 7 -3 9 3 10 4 14 -2 15 4 16 -3 18 4
~mall 1 -4 10 2 14 5 18 2
~man> 1 5 2 -2 3 5 4 -2 5 2 6 -4 7 13 9 -3 10 6 12 -4 14 -6 15 -3 16 4 17 -3 18 -7
~mand 3 2 5 -2 10 -2 13 -4 14 -2 16 2 18 8
~mann 17 -2 18 7
~many 1 3 4 -2 8 3 11 3 12 -2 14 -3 16 -2 18 3
~mark 0 2 8 5 9 -3 11 -3 16 -2 18 4
~masc 13 10 14 -2 18 -2
~matc 7 4 9 -2 10 -2 11 2 16 -3 17 -2 18 9
~mati 18 3
~matt 14 7 16 -5
~may> 1 -9 4 -3 5 -2 6 2 14 2 15 -2 18 13
~mber 5 -3 9 -4 10 3 12 -3 18 10
~mble 14 4 18 2
~mbli 14 8 18 -4
~mbul 18 5
~mebo 4 2 5 -2 6 -3 12 -5 15 3 16 7 17 -2 18 2
~med> 3 2 5 3 14 10 18 -5
~meet 15 -2 18 7
~mehr 3 -2 6 9 7 15 9 -2 10 -2 14 -6 16 -3
~mein 3 5 6 -2 7 -2 8 3 12 6 14 -6 16 -4 17 4
~meld 1 2 14 -7 15 11 16 -2 18 4
~mell 0 5 9 -2 11 2 13 2 16 7 18 -6
~melt 7 -3 13 4
~memb 6 2 14 2 16 -3 18 4
~men> 1 2 2 2 3 9 6 3 9 -2 10 -3 11 -2 14 2 15 -4 16 -6 17 -4 18 7
~mend 2 2 18 6
~meng 4 4 13 4 14 -2 18 2
~ment 2 -2 6 2 7 6 10 -2 12 2 14 2 18 -3
~meon 3 7 4 -4 5 -2 6 -3 7 -2 8 -2 12 3 14 -3 15 6 16 4 18 -3
~mer> 0 -2 1 -3 2 -2 5 -2 6 -2 7 3 8 -2 9 -5 10 16 12 -2 13 -4 14 -2 15 -6 16 5 18 9
~mern 0 10 1 -2 11 -2 13 2 14 -2 18 -2
~mert 8 -5 14 7 17 2 18 -2
~mes> 6 -2 10 3 11 13 16 4 18 -6
~mess 9 -3 13 2 16 2 18 2
~met> 4 6 5 -2 12 -12 15 5 16 -2 18 9
~meta 2 2 5 13 14 -2 18 -8
~mete 0 6 2 -3 7 2 9 3 10 2 14 -2 18 -5
~meth 0 3 3 -2 4 3 5 -2 7 -3 9 -3 11 -2 12 -3 13 -3 15 -2 16 3 17 11 18 2
~mich 3 10 5 3 9 -3 10 -2 11 -2 14 -9 15 15 16 -3 18 -8
~mier 2 -2 5 4 10 -6 12 -3 16 15 18 -2
~miet 18 3
~mili 4 3 9 -2 10 -2 13 2 14 -7 15 2 16 -2 18 11
~min> 3 -2 14 -2 16 -2 17 -2 18 13
~ming 1 5 4 4 5 3 6 2 7 9 9 -4 12 -2 13 -2 14 -2 15 -2 18 -7
~mini 3 -2
~minu 5 4 7 -7 9 -4 15 3 16 -3 18 7
~mir> 0 3 1 2 2 12 5 3 6 -3 7 3 9 -6 10 -4 11 -2 12 -3 13 -8 14 -4 15 -2 16 -3 17 -2 18 17
~mirr 5 -5 11 3 12 6 14 2 16 -3 18 3
~miss 1 -2 6 8 8 -3 9 -2 10 -2 14 12 15 -4 16 -2
~misu 13 2 14 -2 18 5
~mit> 0 -4 3 2 6 -2 7 -2 8 8 9 4 10 -2 11 -5 14 -8 16 2 18 11
~mitb 18 7
~mitt 1 4 10 -3 14 -2 15 -3 17 4 18 9
~mkas 2 -3 10 -8 14 -2 16 21 18 -4
~mlun 5 -3 6 3 18 4
~mme> 1 -3 5 3 8 -2 13 3 18 5
~mmen 1 3 2 4 4 5 7 -2 9 -2 10 -2 14 3 15 -3 16 -6 18 4
~mmer 0 4 1 -2 5 -2 7 3 8 -4 9 -5 10 11 12 -2 15 -3 16 -8 17 4 18 5
~mmin 6 2 7 2 14 -2 16 2 18 -2
~mmlu 5 -3 6 3 18 4
~mmt> 1 -2 2 4 5 2 6 -3 7 3 8 6 9 3 10 -5 11 -2 12 2 13 3 14 -2 15 -2 16 5 17 -3 18 -6
~mmun 7 3 9 -3
~mned 6 2
~mobe 7 -6 9 3 10 -2 14 -3 17 16 18 2
~mobi 5 -2 9 3 16 5 18 -2
~moke 1 -5 2 -2 13 -2 14 -2 15 11 16 7 18 2
~mona 8 -2 10 -3 13 2 14 -3 15 -2 16 6 18 6
~mond 14 -2 15 3 18 3
~mono 0 3 1 -2
~mont 0 -2 3 -2 5 -4 6 -4 12 10 15 -3 17 -4 18 12
~more 0 -2 1 3 4 -3 5 -4 7 -2 8 2 11 2 14 -2 16 -2 18 11
~morg 6 4 8 -2 16 -4 18 6
~morn 0 2 3 -2 6 2 7 -3 9 7 13 3 14 -3 15 -2 16 -3
~morr 1 -2 2 2 6 2 13 3 14 -2 17 -2
~mors 6 -10 14 15 16 -4
~most 11 11 18 -5
~moth 3 -3 11 2 12 5
~moul 14 10 16 -2 18 -6
~move 12 3
~movi 14 3 18 4
~mpan 1 4 14 -2 17 -2 18 7
~mpe> 1 4 2 9 9 2 10 2 12 -6 18 -3
~mped 14 -3 16 6 18 -3
~mpel 9 -5 10 19 14 -10 16 4 17 3 18 -6
~mpfe 7 2 9 -2 18 5
~mpin 7 3 16 -3 17 11 18 -4
~mple 6 2 7 4 9 -2 14 -2 18 2
~mpty 5 -2 9 4 12 2 18 -2
~much 1 8 9 3 12 -4 14 -3 15 4
~muhe 11 2 18 2
~mull 1 5 6 -2 9 -4 14 -2 16 14 18 -5
~mung 7 3 9 -3
~muss 5 -2 6 3 9 7 12 3 14 20 15 -2 16 -2 17 -2 18 -20
~must 0 -2 7 2 9 -2 13 5
~mutl 5 -5 14 3 18 4
~mutt 12 2
~nach 0 3 3 -2 4 -3 6 2 7 -4 9 5 10 -2 13 -2 16 -4 17 17 18 -4
~nage 3 -6 17 13 18 -3
~nahm 12 2 18 3
~nal> 3 -2 9 7 10 16 16 -2 18 -9
~nald 14 10 18 -3
~nall 17 3
~nan> 3 2 7 -2 17 9 18 -4
~napp 7 3 9 -2
~narz 7 2 9 4
~nass 7 -2 9 2 14 5
~nate 8 -2 10 -3 13 2 14 -3 15 -2 16 6 18 6
~nau> 13 2 18 5
~nbei 0 -3 16 2 18 7
~nce> 0 -2 1 -2 2 -2 6 6 8 -4 9 5 10 -2 11 -2 14 10 15 -2 16 4 17 -2 18 -4
~nch> 1 -2 6 6 14 3 16 -6 18 2
~nche 0 -2 6 8 10 -2 14 -9 16 14 18 -3
~ncil 6 5 14 -3 18 3
~ncre 6 -5 14 4 16 6
~ncy> 12 5 16 -2 18 2
~nday 14 -2 15 3 18 3
~nde> 1 4 6 5 14 -2 16 -3
~nded 0 2 17 -2 18 7
~ndel 0 7 11 -2
~ndem 6 2
~nden 5 -3 6 3 16 -2 17 10
~nder 1 -5 5 -2 6 12 7 3 9 -5 14 2 16 -4 18 4
~ndes 12 2 18 3
~ndet 11 19 13 3 14 -2 18 -11
~ndic 9 4
~ndig 0 2 4 -3 10 3 14 -5 18 7
~ndin 0 2 1 2 4 9 12 2 14 -5 16 -5 17 -4 18 7
~ndle 1 3 5 7 10 -2 14 -2
~ndli 12 2 17 6 18 -2
~ndlu 18 3
~ndly 6 3 16 -2 18 3
~ndni 6 2 14 -3 16 2 18 2
~ndow 2 -2 6 5 14 4 18 -3
~ndry 13 18 14 -2 18 -7
~nds> 3 -2 8 2 9 2 10 2 14 -2 17 5 18 -2
~ndy> 9 -2 12 3 16 -2 18 4
~near 4 -6 14 4 16 -3 18 7
~nebe 5 -4 7 -2 8 -3 9 -2 14 5 17 7
~nect 7 -3 9 -2 18 7
~ned> 6 3 10 -4 12 -2 14 6 15 -2 17 -2 18 9
~need 0 -2 2 -3 3 -2 5 -2 7 -2 8 2 9 13 10 3 14 7 17 -2 18 -8
~nehm 7 2 14 2 16 -2 18 4
~neig 1 -9 5 -3 7 3 9 2 14 -5 15 -5 16 3 17 13 18 6
~nein 6 2 14 -2 15 2 16 -2 18 5
~nel> 6 -2 14 2
~nell 1 -2 6 3 10 -2 11 -2 12 2 13 2 14 -2 16 -2 18 6
~nem> 0 9 6 -2 7 -4 8 13 12 2 14 -9 16 -6
~nen> 0 2 3 -2 5 -2 6 -6 7 -5 8 -2 9 4 10 9 11 -2 12 4 16 -4 17 -2 18 2
~nend 2 2 18 2
~ner> 5 2 11 10 14 -3 16 -3 17 -2 18 -2
~nes> 1 -5 6 -2 9 2 14 -2 16 17 18 -2
~nesd 6 5 12 2 14 -2 18 2
~net> 2 -4 6 6 9 2 10 6 18 -6
~nett 5 -5 14 3 18 4
~neu> 5 -4 12 4 16 -5 18 7
~neue 1 -3 4 -3 6 -3 9 -2 15 3 16 -2 18 14
~neve 0 2 2 5 7 -2 9 -3 10 -2 11 -2 13 -3 14 7 15 6 16 -4 17 -2
~new> 5 -2 6 -3 7 -2 9 2 11 -2 12 -10 14 11 15 10 16 -4 18 2
~news 7 -2 9 -2 10 2 14 -2 18 10
~next 1 7 14 -4 16 3 18 3
~nfac 7 4 16 -2 18 4
~nfah 5 -2 6 2 7 -2 9 9 14 -3
~nfal 12 2 14 -2 18 5
~nfor 5 4 12 -3 18 3
~ngab 2 3 6 -3 18 3
~ngan 6 2 8 -6 10 2 14 7 17 -2 18 3
~nge> 1 9 6 -3 8 -2 9 -6 12 -2 14 -3 15 2 16 -6 18 12
~ngeb 4 3 6 2 8 -3 13 3 14 4 16 -4
~ngeh 14 3 18 2
~ngel 2 2 4 -3 6 3 14 -4 15 9 18 -2
~ngen 0 -2 5 3 6 -7 7 -6 9 2 10 -3 11 12 14 -2 15 -2 16 4
~nger 0 -2 3 10 4 -2 8 -3 14 3 15 4 18 -3
~nges 8 17 9 -2 10 -3 13 4 14 -11 16 -5 18 10
~ngin 1 15 2 3 5 2 6 3 9 -2 14 -4 16 -5 17 -5
~ngs> 2 -4 10 5 17 8 18 -2
~ngsk 1 -2 2 3
~ngst 8 9 14 -3
~ngt> 6 3 10 -3 12 6 14 -8 15 -2 16 3 18 6
~nhau 1 10 6 -4 7 -3 12 -2 16 5 18 2
~nice 6 4 8 2 10 2 14 -4 18 2
~nich 2 -2 5 3 6 -2 7 -2 9 3 10 2 11 4 12 2 13 5 14 -2 15 -4 16 -2 17 -2 18 -3
~nie> 2 4 18 2
~niem 1 -2 18 5
~nife 3 6 6 -2 17 -2 18 3
~nige 6 -3 14 3 16 3
~nigh 1 -5 2 -2 5 -2 7 -3 9 4 10 12 11 -3 12 -2 13 -2 14 -7 15 -6 17 28 18 -13
~nigu 18 3
~nine 7 -4 9 5 17 2
~ning 0 4 1 -2 5 -2 6 10 7 -2 9 5 10 4 14 -2 15 -3 16 -8 17 3 18 -2
~nis> 6 2 14 -3 16 2 18 2
~nist 1 8 2 13 3 -2 6 3 14 -6 15 3 16 -3 18 -10
~nitu 2 -2 5 -2 14 -6 16 7 18 10
~njur 4 5 6 -2 13 2 14 -3 16 -2 18 5
~nke> 5 10 6 -2 8 -2 9 -2 14 -6 15 -2 16 -4 18 15
~nkel 0 -2 7 -2 10 23 14 -2 18 -11
~nken 2 5 12 -3 15 -3 18 3
~nkle 1 2 9 5 16 -6
~nkom 5 -2 7 -2 11 2 18 4
~nkos 5 -5 13 2 18 5
~nks> 1 -3 5 -2 7 -2 14 -2 16 2 18 11
~nkt> 0 -2 3 -2 5 -2 6 7 9 4 10 2 12 -2 15 3 16 3 18 -5
~nlam 10 2
~nlin 18 3
~nly> 2 -3 5 -4 6 5 7 -4 9 -2 11 10 12 4 14 -2 18 -2
~nmal 1 -3 4 -2 9 3 16 -2 18 8
~nmen 4 3 6 2
~nne> 7 -2 9 2 16 10 18 -4
~nnec 7 -3 9 -2 18 7
~nnen 5 -2 7 -2 9 17 16 -2 18 -5
~nnin 0 6 6 -2 9 4 14 -2 16 -3 17 6
~nnt> 1 9 10 7 14 -3 16 -3 18 -5
~nnte 6 5 14 -5 18 3
~nob> 0 6 11 4 13 2 18 -3
~nobo 14 3 18 2
~noch 3 -2 5 2 6 4 7 -2 9 -2 10 6 11 -2 14 -2 15 -2 18 9
~nois 12 5 18 -2
~not> 0 -4 1 3 3 -2 4 7 5 -4 10 11 12 4 14 -4 15 2 16 2 17 -2 18 -7
~noti 0 2 5 -6 9 3 12 -5 16 2 18 8
~noug 8 19 14 -4 18 -6
~now> 3 15 7 -5 8 -7 9 5 10 -2 12 -2 14 -3 15 -3 17 -2 18 5
~noxi 0 3 1 -2
~nres 13 2 14 -2 18 4
~nruh 12 2 18 3
~nsch 2 7 7 -7 9 5 10 -4 14 -5 15 3 16 -2 18 8
~nseh 7 -2 10 9
~nser 9 10 14 -8 16 2 18 2
~nsib 13 4 18 2
~nsid 1 3 8 2 16 -2 18 2
~nsiv 13 2 14 -2 18 4
~nspe 10 12 12 3 18 -8
~nst> 1 -2 7 -2 9 -2 18 11
~nsta 4 -4 7 17 15 2 17 4 18 -13
~nste 9 3 15 -2 16 2
~nsur 1 -3 7 4 18 2
~nswe 5 4 7 -2 12 -4 18 7
~ntag 3 -5 6 -3 9 -3 17 11 18 4
~ntai 7 17 9 12 14 -3 17 -2 18 -13
~nte> 6 4 14 5 18 -2
~nted 1 -3 4 2 16 -3 17 2 18 4
~nten 8 21 14 -5 15 -4 16 10 17 3 18 -14
~nter 1 2 6 3 7 9 9 -3 11 -2 12 2 14 -3 15 5 16 -2 17 -2
~nth> 0 -2 5 -5 6 -2 10 2 12 7 15 -2 18 4
~ntil 5 -2 9 2 14 -2 15 4 16 2 17 3 18 -2
~ntio 8 3 14 -2 16 -2
~ntis 9 4
~ntme 18 5
~nto> 1 -4 3 9 7 2 8 6 9 -4 13 2 14 -6 16 3
~ntra 2 -2 5 -2 6 9 7 -2 8 -6 10 -2 14 7 16 8 17 -2
~ntry 6 -3 8 8 14 -8 15 7
~nts> 4 5 6 2 9 -4 15 2
~ntsc 5 4 16 -2 18 4
~ntwo 8 3 14 -2 18 4
~nube 1 2 12 2 14 -3 18 4
~numb 5 2 9 -2 10 3 12 -3 18 2
~numm 7 2 9 -2 14 13 16 -8 18 5
~nung 0 -4 1 2 3 -2 8 7 11 7 13 -2 14 -2 16 -4 17 -2 18 -2
~nur> 0 -2 6 5 9 -3 10 -2 11 2 13 3 14 10 16 -3 17 2 18 -10
~nute 5 4 7 -7 9 -4 15 3 16 -3 18 7
~nwar 6 2
~nyon 8 11 9 3 10 -2 14 -5 15 -2 18 3
~nyth 1 2 11 2 14 -3 18 6
~nze> 6 2 7 -2 9 -2 14 -3 16 2 17 2 18 2
~nzei 5 -6 12 6 18 3
~nzen 7 -4 9 7 11 2 13 4 14 -2 16 -2
~nzer 17 -8 18 11
~nzig 3 3 5 5 14 -2
~nzim 11 4 18 -2
~oad> 0 2 2 5 4 3 6 4 9 -3 10 -3 14 5 18 -6
~oake 7 4 9 -3
~oard 5 -6 12 -5 14 10 18 7
~obel 7 -6 9 3 10 -2 14 -3 17 16 18 2
~oben 1 2 6 3 14 -2 18 -2
~obil 5 -2 9 3 16 5 18 -2
~obod 14 3 18 2
~obwo 9 2
~och> 1 2 3 -2 6 3 7 6 9 -8 11 -2 12 -2 13 -2 14 11 15 -3 16 4 17 -2
~oche 0 -2 6 3 7 -2 9 16 10 -3 15 -2 16 -3 17 -2 18 -2
~ocht 3 2 13 2 14 -2 18 5
~ock> 1 -2 2 2 4 -2 5 -2 6 3 8 4 9 3 10 -2 12 3 14 -8 15 21 16 -2 17 -3 18 -11
~ocke 1 -2 2 -2 5 6 6 3 9 -2 10 7 11 -2 14 7 15 9 16 -2 18 -16
~ocki 7 -2 9 2 18 8
~ockn 1 2 13 4
~ocks 8 -2 15 -2 18 6
~oday 6 4 14 -2
~odd> 3 -2 7 -3 9 12 10 2 18 -2
~ode> 8 -5 11 8 14 -2 15 2 18 3
~oded 1 3 7 7 9 7 13 -2 16 -7 18 -5
~oden 1 4 7 -2 16 3 18 -3
~ody> 1 3 6 -3 8 3 12 -6 14 -2 16 6 17 -2 18 2
~oela 3 -6 4 3 15 3 17 -3 18 4
~oes> 0 -3 1 3 2 -2 3 -2 4 2 5 -4 6 -2 7 -2 8 -4 9 3 10 11 13 -2 14 -5 15 -3 16 -3 17 3 18 8
~oesn 5 -2 8 5 9 2 10 -3 11 -4 12 9 13 16 14 -4 15 4 16 -2 17 -2 18 -13
~ofa> 2 2 8 -3 14 -5 16 16 18 -5
~off> 0 2 2 11 4 -2 8 15 9 -3 12 -2 13 -5 14 -4 15 -3 16 -2 17 2 18 -7
~offe 0 8 1 -6 5 -2 6 3 7 2 10 -2 12 -8 14 -7 16 7 17 3 18 7
~offi 0 4 5 -2 14 -2 16 -2 18 5
~offn 15 4 18 2
~ofli 18 2
~oft> 9 3 16 -2
~ohl> 0 9 6 2 8 -3 14 -3 15 -4 18 3
~ohle 8 -3 18 6
~ohne 7 -3 8 15 9 -2 15 5 16 -2 18 -10
~ohnu 0 -4 1 3 3 -2 4 2 5 2 8 9 10 2 11 9 14 -8 16 -2 18 -6
~ohnz 11 4 18 -2
~ohr> 3 -2 7 6 9 4 14 -3
~ohrb 0 -2 7 -7 12 2 14 4 18 5
~ohre 6 10 9 6 10 4 14 -4 16 -2 17 -8 18 2
~oht> 3 11 4 2 18 -3
~oil> 7 -15 9 -2 14 -5 16 19 18 8
~oile 7 5 9 4 11 8 14 -2 15 -2 16 -3 18 -6
~oing 1 2 4 4 6 2 8 5 9 -3 10 -8 11 12 14 -3 15 -2 16 -2
~oint 18 5
~oise 12 5 18 -2
~okay 12 -4 15 5 18 2
~oke> 1 -5 3 2 9 -2 15 7 16 6 17 -2 18 3
~oken 0 -2 1 -2 2 -2 4 3 5 4 8 -5 9 -2 12 -3 14 3 16 12 17 -2
~oker 0 10 17 -3
~okin 12 -2 16 13 18 -4
~oks> 2 -4 10 10
~old> 1 4 5 8 7 -2 9 3 10 -2 11 4 12 -4 14 -3 15 -2 16 6 18 -8
~olda 17 -3 18 4
~oldi 1 -11 4 2 6 7 14 -4 15 3 18 6
~ole> 2 -2 4 -2 6 5 7 -5 9 2 14 19 16 -3 18 -8
~olen 0 -2 17 7
~olic 8 2 14 -2 15 3 18 3
~olid 15 -2 18 7
~olit 12 5 16 -2 18 2
~oll> 8 4 9 -3 14 2 15 -4 16 4
~olla 14 4
~olle 7 -2 9 2 14 -2 16 -6 17 3 18 9
~ollt 1 2 10 2
~olt> 1 -2 5 8 6 2 12 -2 14 9 15 -4 18 -4
~ome> 1 8 3 -2 5 -3 7 3 8 3 9 -2 10 -3 12 3 14 -3 16 -4 18 4
~omeb 4 2 5 -2 6 -3 12 -5 15 3 16 7 17 -2 18 2
~omeo 3 7 4 -4 5 -2 6 -3 7 -2 8 -2 12 3 14 -3 15 6 16 4 18 -3
~omes 1 -6 11 3 14 2 16 6 18 -2
~omet 0 3 3 -2 4 2 5 -2 7 -3 9 -2 11 -2 12 -3 13 -3 15 -2 16 3 17 11 18 2
~omin 1 7 2 -2 6 2 7 5 9 -4 13 -2 15 -2 18 -2
~omka 10 -9 14 -2 16 21 18 -4
~omme 1 2 2 5 4 3 6 8 7 -3 8 -2 10 -3 11 2 14 -3 15 -3 16 -3
~ommt 2 -2 5 3 6 -2 7 6 8 8 10 -2 12 3 14 -7 15 -3 16 3 17 -2
~omor 1 -2 2 2 6 2 13 3 14 -2 17 -2
~ompa 1 4 14 -2 17 -2 18 7
~ompl 7 4 9 -2 18 -2
~omt> 0 4 18 -3
~onat 8 -2 10 -3 13 2 14 -3 15 -2 16 6 18 6
~oncr 6 -5 14 4 16 6
~ond> 2 3 4 6 14 -2 16 2 17 -2 18 5
~onda 14 -2 15 3 18 3
~onde 6 2 14 3
~one> 1 5 3 9 4 -4 5 2 7 -3 8 3 10 -4 11 -2 14 -9 15 3 16 -3 17 -2 18 5
~oner 11 3
~ones 6 -3 14 -2 16 16 18 -4
~ong> 0 -2 6 -4 7 -5 9 2 10 17 11 -2 12 2 15 -2 16 4 18 -7
~onli 18 3
~only 2 -3 5 -4 6 5 7 -4 9 -2 11 10 12 4 14 -2 18 -2
~onne 7 -4 9 -4 16 10 18 3
~onnt 3 -4 6 4 14 -5 17 15 18 -3
~onox 0 3 1 -2
~ons> 3 -2 16 9
~onsi 5 -2 13 6 14 -3 18 5
~onst 9 -2 17 6 18 3
~ont> 2 -2 6 8 7 2 8 -4 9 -3 10 -2 13 5 14 8 15 -2 16 -2 17 5 18 -6
~onta 3 -2 6 -2 9 -2 12 2 17 -4 18 8
~onth 0 -2 5 -4 6 -3 10 2 12 8 15 -3 18 6
~onto 13 3 18 5
~ontr 5 -2 9 4 16 4
~onwa 6 2
~ony> 1 -3 4 -3 5 6 8 -2 11 -2 15 -2 16 5 18 7
~onze 17 -8 18 11
~ood> 6 2 7 -2 13 5 14 -5 15 -3 16 -2 17 -2 18 11
~oode 7 7 9 8 13 -2 16 -7 18 -4
~oof> 6 -2 8 4 9 -2 10 -2 11 -4 14 5 16 2 18 4
~ook> 1 3 6 -2 7 -2 14 -4 15 -2 18 11
~ooke 0 10 17 -3
~ooks 2 -4 10 10
~ool> 7 4
~oom> 1 3 3 4 6 -4 7 3 8 -3 9 -2 10 5 14 5 17 -3 18 -3
~oon> 16 2 18 3
~oone 11 3
~oor> 0 -2 3 3 5 5 8 4 9 -4 10 -3 11 -2 14 10 15 -4 16 -4 17 4 18 -6
~oorb 2 5 15 15 16 -2 17 -2 18 -8
~oors 5 7 14 -5 15 8 17 5 18 -10
~oose 6 -2 9 2 14 6 16 -2 18 -2
~oote 15 2 16 -4 18 6
~ootp 6 4
~oots 14 10 16 -4 18 -3
~ope> 18 4
~open 5 -3 8 10 9 -2 14 6 15 -5 16 -5 17 -2 18 2
~oper 2 16 5 -5 8 -5 12 6 13 -10 14 4 18 -2
~opf> 6 -4 7 -6 9 4 10 6 14 3 18 -2
~opfe 9 7 18 -3
~opft 9 13 10 -2 18 -5
~ophe 3 3 18 3
~ople 14 7 15 -2
~oppe 2 5 4 -2 6 -2 9 -2 14 -2 16 -2 17 -4 18 11
~oppo 3 -3 12 2 18 4
~ops> 7 -5 9 3 11 2 12 2 13 4 18 -2
~oran 1 15 10 -2 16 -6 18 -2
~orau 11 2 18 2
~orbe 2 6 6 5 9 -3 10 -2 14 -8 15 11 16 7 17 -2 18 -6
~orch 1 -9 10 11
~orda 6 14 14 -5 16 -2 18 -3
~orde 6 -3 10 -5 12 4 16 10 18 -2
~ore> 0 -2 1 9 4 -5 5 -8 7 8 8 2 10 -2 12 2 14 -4 16 -7 17 -2 18 10
~org> 16 2 18 4
~orge 3 -2 6 3 8 -2 10 4 16 -4 18 7
~orgo 5 -2 12 14 18 -7
~ork> 0 -3 3 -2 5 -7 8 -2 9 5 10 16 12 2 14 -3
~orki 5 -4 10 6 12 5 14 -2 18 -5
~orks 7 -2 9 3 14 -2 16 -2 18 9
~orm> 7 2 16 -2 18 3
~orma 14 -2 15 8 16 -2 18 2
~ormi 5 4 12 -3
~orne 2 2 4 -2 6 -3 14 6 18 4
~orni 0 2 3 -2 6 5 7 -3 9 7 13 3 14 -4 15 -2 16 -3
~orns 14 -2 18 5
~orpe 11 2
~orri 1 4 9 -3 14 -3 16 3 17 8 18 -4
~orro 1 -2 2 2 3 -9 6 2 13 2 14 -2 17 -2 18 10
~orry 6 2 8 2 14 2 16 -2
~ors> 5 6 14 -5 15 10 17 5 18 -11
~orsc 6 -10 14 15 16 -4
~orse 10 -2 12 2 14 5 18 3
~orst 9 -2 18 7
~ort> 2 2 5 -2 6 6 7 4 8 4 9 -4 11 -2 14 -6 15 3 17 -2 18 3
~orte 6 -2 10 2 18 3
~orth 2 4 18 2
~ose> 6 -5 8 -2 9 3 12 -2 14 8 16 -4 18 3
~osit 3 -3 12 5 14 -2 18 5
~oss> 0 8 2 8 6 -2 7 -3 8 7 9 -2 11 -2 14 6 15 11 16 -3 17 -2 18 -22
~osse 4 2 6 4 7 -2 8 -2 10 -4 13 2 14 -2 15 -3 16 -3 18 12
~ossi 3 -2 10 16 14 -2 16 2 18 -4
~ost> 2 2 5 3 6 -2 10 3 14 9 15 6 16 -4 18 -8
~oste 5 -5 9 -2 13 2 14 7 18 4
~osts 14 13 18 -8
~oter 15 2 16 -3 18 6
~othe 0 2 3 -3 5 4 9 -2 12 3 15 -2 16 -3 18 3
~otho 4 -3 14 17 18 -8
~otic 0 2 5 -6 9 3 12 -5 16 2 18 8
~oto> 0 -3 1 -3 5 7 9 -2 10 -2 11 -2 15 -2 16 2 18 11
~otpa 6 4
~ots> 4 2 7 -2 8 -2 10 -2 14 2 16 -3 18 8
~otte 2 -3 6 6 10 -2
~otzl 7 5 14 -2 18 3
~ouch 2 5 10 -2
~oud> 13 5 17 7 18 -5
~oudl 8 -4 17 8
~ough 0 4 2 2 3 -2 7 7 8 11 9 -5 10 -2 13 -2 14 -6 18 -2
~ould 2 -2 5 -3 6 2 7 -4 9 -3 10 3 12 -3 14 10 16 -3 17 -3 18 12
~ounc 6 5 14 -3 18 3
~ound 0 2 7 -2 9 -2 10 6 12 -3 15 9 16 -3 18 -2
~ount 6 -3 7 16 9 12 10 -2 11 -2 14 -5 15 -2 17 -2 18 -6
~our> 1 -4 2 -2 5 4 6 -4 7 -5 11 -2 16 -3 17 -3 18 15
~ours 1 -7 4 -2 6 -6 9 2 14 -2 16 5 17 18 18 -4
~ourt 3 6 6 4 14 -3 16 -2 17 6 18 -6
~ous> 0 -2 14 8 18 -4
~ouse 2 2 6 5 14 -3 16 -3 18 4
~out> 0 2 1 -5 2 -2 5 5 6 4 9 -2 11 3 12 3 14 -6 15 11 16 -2 17 -2 18 -7
~outs 1 11 3 5 10 2 14 -2 16 -6 18 -6
~ove> 5 -6 6 10 7 3 9 -3 12 -2 13 7 14 -4 16 -8 17 5 18 3
~ovel 14 -2 17 2 18 5
~oven 1 5 2 14 10 -4 11 -3 13 3 14 -2 18 -5
~over 1 -2 2 2 5 -3 6 12 7 2 9 -5 11 -2 14 2 16 3 17 -2 18 -8
~ovin 14 3 18 4
~owed 1 -3 11 2 17 5 18 3
~owel 7 4 9 -2
~ower 2 18 3 -2 7 -10 8 -2 9 10 14 -4 15 -3 16 11 17 -2 18 -9
~owin 0 9 6 16 7 -3 9 -5 10 -2 14 4 15 -2 16 6 17 -2 18 -12
~owly 18 3
~own> 1 -3 2 17 5 -4 6 4 10 -6 12 7 14 10 15 -2 16 -4 17 -2 18 -10
~owns 7 20 18 -11
~ows> 1 -3 11 6 12 4 13 3 15 -2 16 2 18 -4
~oxid 0 3 1 -2
~pace 4 -3 7 -2 9 2 14 -2 18 8
~pain 1 -3 4 2 14 7 16 -2
~pair 9 5 12 2 18 -5
~pake 9 2 16 -6 18 8
~pane 6 9 14 -7
~pann 13 2 18 4
~pany 1 4 14 -2 17 -2 18 7
~pape 8 2 14 2 15 2
~parc 14 3 15 17 16 -2 18 -8
~pari 9 2 12 2 18 -2
~park 1 -6 2 2 3 2 5 -2 6 -3 8 -2 10 10 11 -2 12 -2 15 -4 16 10 17 -3 18 2
~parr 17 -5 18 8
~part 3 -3 7 2 8 3 9 -3 17 -3 18 9
~pass 1 2 2 16 6 3 7 -3 9 2 13 -9 14 -5 16 -4
~pate 2 3 9 -2 18 3
~path 2 5 4 -4 7 -2 9 5 10 -4 14 3 16 3 18 -2
~patu 11 6
~pave 6 2 7 -2 9 2 14 6 18 -4
~pay> 0 -3 7 -2 16 3 18 6
~pazi 8 4 15 5 18 -4
~pboa 14 4
~peak 15 8 18 -6
~pect 0 -2 1 2 10 8 11 -2 12 2 14 -3 16 -2
~ped> 4 3 6 -3 9 -2 10 2 11 -2 14 7 17 -4 18 3
~peed 11 3
~pel> 6 4 9 -4 10 19 14 -10 16 2 18 -6
~pen> 5 -2 6 2 8 8 9 -4 14 7 15 -5 16 -6 17 -2
~pene 6 4 7 -3 12 -3 14 -4 18 12
~penh 1 10 6 -4 7 -3 12 -2 16 5 18 2
~peop 14 7 15 -2
~per> 2 22 5 -4 10 -6 12 4 13 -9 16 -2 18 -2
~perl 8 -5 14 6
~perr 6 -3 9 -2 10 -2 14 6 15 18 16 5 18 -17
~pert 14 10 18 -3
~pfeh 7 2 9 -2 18 5
~pfen 6 3 9 7 18 -3
~pfla 9 -2 10 -2 14 13 16 -2
~pft> 9 13 10 -2 18 -5
~pfut 7 -3 9 4
~phal 14 11 18 -6
~phar 11 2 18 3
~phe> 3 3 18 3
~phon 4 -3 9 -2 14 -3 15 8 18 9
~phot 1 -3 5 8 14 -3 18 5
~piec 14 -2 16 6
~piel 6 2 10 -2 14 5 16 3 17 6 18 -8
~pige 7 -2 16 8 18 -3
~ping 6 7 7 4 9 3 14 -9 17 7 18 -6
~pipe 0 8 2 -2 7 3 9 8 10 -2 17 -2 18 -7
~pit> 6 8 14 -2 16 2
~plac 2 -3 9 6
~plan 3 -2 6 6 7 -2 9 -3 10 2 14 -2 18 3
~plas 6 -6 7 -2 9 3 14 -4 16 10
~plat 1 -2 3 -3 5 -2 9 7 14 2 15 -2 16 11 18 -2
~play 12 4 13 2 14 5 17 5 18 -7
~ple> 10 -2 14 5 15 -2 16 2 18 2
~plea 2 -2 4 -4 5 4 6 -2 7 -2 8 -3 9 5 11 -2 14 2 17 2 18 8
~plie 0 -2 16 2 18 3
~plit 6 9 7 -8 9 8 14 -2 18 -2
~plot 7 5 14 -2 18 3
~plug 9 4 10 8 18 -5
~plum 5 -5 9 -3 10 2 15 2 18 8
~ply> 6 2 7 -4 8 2 9 2 14 3 16 -2 18 2
~poin 18 5
~pole 2 -3 6 5 10 3 18 -2
~poli 8 2 10 -2 12 4 14 -2 15 2 16 -3 18 4
~pond 4 16 10 -2 16 4 18 -8
~pons 3 -2 5 -2 13 5 14 -3 16 -2 18 9
~port 6 -2 10 2 18 3
~posi 3 -3 12 5 14 -2 18 5
~post 2 4 6 -2 14 9 18 -3
~poth 4 -3 14 17 18 -8
~pots 8 -2 14 3 16 -2 18 7
~pour 0 2 7 -15 10 2 18 12
~powe 2 24 3 -2 9 -2 10 2 14 -5 16 -2 18 -7
~ppe> 7 7 9 -4
~pped 4 3 6 -2 9 -2 10 2 11 -2 14 9 16 -3 17 -4 18 4
~ppen 0 -2 1 10 6 8 7 -3 9 -3 10 -2 12 -3 14 -6 18 8
~pper 2 9 10 -6 14 8 16 2 18 -5
~ppin 6 9 7 2 9 4 14 -8 18 -2
~ppli 0 -2 16 2 18 3
~ppoi 18 5
~ppos 3 -3 12 2 18 4
~ppt> 1 2 14 4 18 -2
~ppy> 1 3 4 -3 11 3 12 -2 18 3
~pram 6 8 9 -3 14 -5 15 7 16 -4 18 3
~pray 7 -9 9 11
~prea 7 4 9 -3
~prec 15 10 18 -4
~prei 5 -5 13 2 17 3 18 5
~pres 5 11 6 -2 9 3 11 3 12 -6 15 -2 16 -2 18 -2
~pric 2 -2 6 -2 16 2 18 3
~prin 0 -2 9 4 11 2 16 -3 18 -2
~prit 7 -10 9 12
~priv 11 2 18 3
~prob 14 4 18 2
~proc 6 -3 9 2 16 2 18 3
~prop 2 12 5 -4 6 5 8 -4 10 -2 12 5 13 -10 14 4 18 -2
~prud 7 6 9 -5
~pruf 15 3 18 2
~prun 6 3 10 -5 12 3 13 5 14 12 16 -5 18 -7
~psed 14 4
~psta 3 5 14 -2 17 14 18 -8
~ptem 7 2
~publ 6 5 14 -3 18 3
~pudd 7 -2 14 -3 16 13 18 -6
~pulm 9 -2 13 5
~punk 3 -2 7 3 9 2 14 -3 18 5
~push 8 25 15 -6 16 -3 18 -7
~put> 4 -3 5 -2 6 -3 7 -3 9 2 10 10 12 7 14 -2 15 -2 16 -2
~putt 2 -4 6 -3 8 -3 9 4 14 3 15 -2 16 3 18 7
~putz 6 6 16 -2 18 -2
~qual 1 3 2 2 16 -3
~rabb 0 3 3 2 10 -2 14 -2 16 5 17 -2 18 3
~race 1 -11 15 -2 16 -2 17 2 18 16
~rack 1 3 2 -2 6 3 9 2 10 -3 14 10 15 7 16 -4 18 -11
~ract 5 -2 9 4 14 -2 16 4
~rad> 8 -5 10 -3 11 4 14 -3 15 6 16 4 18 4
~rade 10 -3 18 7
~radi 7 4 9 -3 11 14 16 -4 18 -3
~radw 6 5 7 -2 9 7 14 -6 18 -2
~raff 14 -2 16 7 18 3
~rage 6 4 7 3 8 -2 9 -5 10 2 14 3 15 -2 16 5 17 -2 18 -2
~raht 2 -2 14 4
~rail 4 -4 6 2 12 2 14 16 16 -2 18 -6
~rain 1 3 2 3 6 12 7 -3 9 -3 10 -2 14 3 15 -2 17 -2 18 -4
~ral> 9 -2 14 8 16 -2 18 -3
~rall 7 2 9 -2 17 3
~ram> 6 9 14 -5 15 -2 16 -4 18 7
~ramp 17 4
~ran> 2 4 6 -2 10 -2 14 5
~ranc 0 -2 1 -2 2 -2 6 18 8 -6 9 -3 10 -3 15 -2 16 11 17 -2 18 -3
~rand 1 -2 14 2 15 7 16 -3 18 4
~rang 0 3 1 12 3 9 8 -4 9 -2 14 -3 15 5 16 -8 17 -2 18 -4
~rank 6 -3 10 -2 13 4 16 7 17 3 18 3
~rann 1 2 10 4
~rans 1 -3 7 -7 9 3 10 13 14 -3 15 -7 17 2 18 8
~rant 14 -2 15 -4 18 8
~rase 4 -3 16 -2 18 5
~rass 2 2 7 2 9 2 10 -2 14 -3 16 3 18 2
~rate 9 13 14 -2 18 -2
~ratt 7 -2 9 3 14 -2 16 7 18 -3
~rau> 3 3 12 2 18 -2
~raub 6 2
~rauc 1 5 3 -2 6 -3 7 6 9 -6 10 -4 11 6 12 -2 14 -4 15 7 16 5 17 -2 18 -3
~raum 1 6 10 7 12 -7 16 2 18 -4
~raus 5 3 8 6 12 -2 14 -3 15 -2 18 3
~rbei 4 3 9 -3 10 -2 11 -2 12 -2 13 -5 14 -5 15 -2 16 15 17 -2 18 4
~rbel 2 5 14 -2 15 16 17 -2 18 -7
~rben 6 8 14 -7
~rbox 2 2 14 4 15 2
~rbra 18 3
~rbru 0 -2 7 -7 12 2 14 4 18 5
~rbst 9 2 16 2 18 3
~rcel 14 3 15 17 16 -2 18 -8
~rch> 1 -8 4 -2 6 2 10 7 14 -3 16 -3 18 10
~rchg 6 7 9 -2 10 3 14 4 16 -2 18 -5
~rcom 15 6 18 -5
~rdac 6 14 14 -5 16 -2 18 -3
~rday 9 5 10 -4 11 2 18 3
~rde> 1 -3 3 2 6 -3 7 -2 8 10 9 -2 10 -2 14 6 15 -4 16 4 17 -2
~rdec 14 -6 16 14 18 -3
~rden 1 -3 5 -4 6 -2 7 -2 9 5 14 15 16 5 17 10 18 -15
~rder 12 4 18 2
~rdge 0 14 7 -3 12 2 18 -7
~rdly 1 4 12 2 16 -3
~rdru 9 3 18 -2
~rds> 5 2 6 2 8 -2 10 -2 14 5 16 -2 18 2
~rea> 6 5 14 -3 18 3
~reac 5 18 6 -3 8 2 9 2 14 -5 18 -9
~read 0 -2 4 3 6 2 7 2 9 -4 10 2
~reag 4 3 9 -4 10 7 18 -2
~reak 3 12 5 -5 6 8 12 5 18 -9
~real 1 2 6 2 14 2 16 -4 18 4
~ream 4 6 5 4 7 8 9 -2 12 -2 18 -6
~reat 1 9 4 7 14 -2 17 -2 18 -2
~rebe 3 -2
~rech 0 2 10 -2 11 -2 14 2 15 5 17 -2 18 3
~reco 2 2 4 5 18 2
~red> 1 -2 4 2 6 -2 12 3 17 -2 18 5
~redi 4 -3 15 2 18 4
~ree> 6 -2 11 -2 14 9 15 -2 16 5 17 -2
~reed 8 -2 16 4
~rees 6 2 10 2 16 -2 17 2
~reet 3 3 6 2 7 -2 8 20 13 -2 14 -9 15 -5 16 -2
~refu 3 -6 18 8
~rega 5 3 8 -2 18 2
~rege 9 10 16 -4
~regi 1 2 5 2 12 -2 18 4
~regn 6 7 9 3 18 -6
~rehe 0 2 11 6 18 -4
~reht 0 12 1 -3 13 -7 15 7 18 -3
~rei> 5 -3 6 3 10 -2 18 3
~reic 9 -2 12 2 18 5
~reif 18 3
~rein 5 -2 7 -2 9 2 18 3
~reis 5 -5 6 9 9 -2 13 3 14 -4 16 -2 17 2 18 3
~reit 1 2 3 3 4 -2 18 2
~rekt 10 -2 12 2 18 2
~remb 14 4 18 2
~reme 1 -4 6 2 14 2 16 -3 18 7
~ren> 3 -2 4 -2 6 15 7 3 10 -2 13 -2 14 -2 15 3 16 -5
~renn 1 9 10 6 11 13 14 -2 16 -2 18 -13
~repa 1 -3 9 6 12 4 14 4 18 -6
~repl 2 -3 8 2 9 5 14 4 16 -2
~repo 6 -2 10 2 18 3
~repp 1 9 6 5 7 2 9 -3 12 -2 14 -6 16 3
~rer> 9 10 14 -6
~res> 1 2 2 2 5 8 6 -2 9 -3 10 -2 12 -5 14 3 15 -3 16 7 18 -2
~rese 4 -3 5 -5 12 6 18 5
~resh 7 -2 9 -4 11 -6 16 2 18 12
~resi 1 3 16 -3 18 3
~resp 4 16 5 -2 9 -2 10 -3 13 5 14 -3 15 -2 17 -2
~ress 5 12 6 -4 7 2 9 2 11 2 12 -7 14 -2 15 -2
~rest 8 2 10 8 14 -3 15 2 16 3 18 -3
~rete 6 -5 14 4 16 6
~rett 1 -3 5 -5 6 -2 9 -2 10 -2 14 10 15 -2 16 9
~reue 0 2 8 2 14 -3 18 5
~reun 1 2 7 2 18 3
~reuz 12 2 14 -3 18 6
~rew> 6 6 13 2 14 -5 16 4
~rfac 6 -5 13 4 14 3
~rfal 7 6 9 -3
~rflo 9 -4 16 9
~rflu 7 -3 9 11 16 -4
~rgab 0 3 7 2 14 -3
~rge> 5 2 6 -2 12 -2 14 -3 16 9
~rgef 16 2
~rgen 0 -3 5 -2 6 3 8 -2 16 -4 18 10
~rges 3 -2 5 -2 10 4 12 -8 18 11
~rgot 5 -2 12 14 18 -7
~rhan 18 3
~ric> 10 5
~rice 2 -2 6 -2 16 2 18 3
~rich 1 -6 7 -5 8 -3 9 3 12 2 14 25 16 -3 18 -6
~rici 2 -2 10 -2 16 3 18 7
~rick 6 17 18 -7
~rida 16 4 18 -2
~ridg 7 -2 9 -3 13 10
~rido 1 4 9 -3 14 -3 16 3 17 8 18 -4
~riec 0 5 1 2 10 -2 13 4 18 -4
~rief 15 5 18 -2
~rieg 17 -3 18 3
~rien 6 3 16 -2 18 3
~rier 8 -2 13 4
~riff 3 2
~riga 12 2 18 2
~righ 3 19 6 4 8 -5 14 -3 15 -2 16 -5
~rigk 18 3
~rill 14 -3 15 -2 17 2 18 7
~rimm 6 2 14 -2 16 2
~rin> 0 9 3 -2 12 2 17 3 18 -7
~ring 0 -3 5 -2 8 -2 10 3 11 10 12 -2 14 -2 15 5 16 -5 17 -3 18 5
~rinn 5 -5 14 3 16 -2 18 4
~rip> 14 22 16 -7 18 -7
~ripp 6 -2 7 3 9 4 14 4 16 -2 18 -3
~rips 2 -2 7 -2 9 7 10 8 11 2 13 -3 18 -3
~risi 6 -2 7 10 9 -6 14 -2 18 5
~riss 2 3 7 2 8 9 9 -3 10 -3 14 4 15 -4 18 -4
~ritt 0 5 3 13 13 4 14 -3 18 -9
~ritz 7 -10 9 12
~riva 11 2 18 3
~rive 6 -2 7 -9 9 -4 13 2 14 12 15 -2 16 -3 18 13
~rked 1 -3 3 5 14 -2 15 -3 17 -2 18 9
~rken 5 -2 6 4
~rker 7 -2 18 6
~rket 0 2 8 6 11 -3 16 -2
~rkin 5 -4 10 5 12 5 14 -2 18 -3
~rkpl 1 -3 10 2 16 21 18 -15
~rks> 2 5 6 -2 7 -2 9 3 14 -3 15 -5 16 -4 18 15
~rkt> 4 3 6 -2 16 2
~rlag 2 3 9 -2 18 3
~rlau 1 -5 12 2 18 3
~rled 10 2 18 4
~rlet 4 -3 14 2 18 4
~rlic 10 2 14 3
~rly> 4 -6 6 4 8 -3 14 3 16 -2 18 8
~rma> 18 2
~rmat 18 3
~rme> 0 2 11 6 18 -2
~rmie 5 4 12 -3
~rmin 3 -2 7 -2 12 2 14 -2 16 -2 17 -2 18 13
~rne> 1 -3 10 14 14 -2 18 -3
~rned 7 2
~rneh 7 2 14 2 16 -2 18 4
~rner 2 2 6 -3 14 6 16 -4 18 5
~rnin 0 2 1 -7 3 -2 6 2 7 -3 9 6 10 8 13 3 14 -3 15 -2 16 -3
~rnit 2 -2 5 -2 14 -6 16 7 18 10
~rnme 4 3 6 2
~rnst 14 -2 18 5
~rnt> 10 2
~road 0 2 2 5 4 3 6 4 9 -3 10 -3 14 5 18 -6
~roch 2 -2 4 2 6 4 9 11 10 -3 11 -2 14 2 15 -2 16 -6
~rock 6 9 13 3 14 2 18 -7
~roff 6 3 14 -2 15 5 18 -2
~rohr 0 -2 7 -2 9 7 10 4
~roht 3 11 4 2 18 -3
~roke 1 -2 2 -2 5 5 8 -5 9 -2 12 -3 13 -2 14 4 15 -3 16 10 17 -2
~roll 8 5 15 -3 16 -2 18 4
~rom> 0 -2 2 3 6 -5 7 9 8 -3 9 -5 10 -3 14 7 15 -3 18 3
~romk 10 -9 14 -2 16 21 18 -4
~romt 0 4 18 -3
~rong 6 -2 7 -5 9 4 10 -2 12 4 14 4 16 6 18 -2
~ront 5 -2 6 12 8 -4 9 -3 10 -2 16 3 17 8 18 -6
~roof 6 -2 8 4 9 -2 10 -2 11 -4 14 5 16 2 18 4
~room 1 3 3 4 6 -4 7 3 8 -3 9 -2 10 5 14 5 17 -3 18 -3
~root 14 9 16 -5 18 -3
~rop> 6 7 7 2 9 -2 14 -2 16 -3
~rope 2 16 5 -5 8 -5 12 6 13 -10 14 4 18 -2
~ropf 9 3
~roph 3 3 18 3
~ropp 2 -3 4 -2 6 3 10 -2 14 -3 18 11
~ror> 5 -5 11 3 12 6 14 2 16 -3 18 3
~ross 2 7 3 -2 4 2 6 4 7 -2 10 10 14 -6 16 -4 18 -2
~rot> 6 -6 14 -2 15 6 16 5 17 -5 18 6
~roth 0 2 17 -2 18 7
~rott 2 -3 6 5 10 -5 14 -2 18 6
~roug 2 3 7 9 8 4 9 -6 10 -2 14 -5 16 -2
~roun 5 3 6 -3 10 6 12 -3 14 4 15 4 18 -4
~rous 0 -2 4 -2 14 8 18 -3
~row> 1 -2 2 2 3 -9 6 2 13 2 14 -2 17 -2 18 10
~rown 1 -2 2 3 7 -2 9 2
~rper 11 2
~rpet 3 -2 14 -3 16 3 17 3
~rrac 1 -11 15 -2 16 -2 17 2 18 16
~rrad 8 -5 14 2 15 6 16 4 18 -2
~rrei 9 -2 12 2 16 -2 18 5
~rren 6 4 14 -3 15 7 18 -3
~rres 8 2 14 -2 15 3 18 3
~rrid 1 4 9 -3 14 -3 16 3 17 8 18 -4
~rrie 2 -3 6 5 10 -2 18 4
~rror 5 -5 11 3 12 6 14 2 16 -3 18 3
~rrot 17 -5 18 8
~rrow 1 -2 2 2 3 -9 6 2 13 2 14 -2 17 -2 18 10
~rry> 0 2 8 8 15 -3 16 -2 18 2
~rsam 5 -3 6 3 18 4
~rsch 6 -8 7 -3 9 4 14 14 16 -3
~rse> 6 -2 9 -2 10 2 12 2 14 3 16 -2 18 7
~rsic 0 -2 1 -4 7 -3 10 2 12 4 14 -4 18 11
~rspa 11 6
~rst> 0 -5 7 5 11 -2 13 4 14 2 16 -2 18 3
~rsta 6 2 9 -3 13 2 14 -4 18 12
~rsto 6 9 9 11 14 -7 18 -5
~rstu 2 2 12 14 16 -4 18 -7
~rtag 6 -3 7 2 9 -2 14 2 17 -2 18 5
~rtai 1 21 4 -2 14 15 18 -20
~rte> 5 -3 6 6 14 -2 16 -2 18 8
~rted 6 -2 10 2 18 3
~rtei 18 3
~rtel 3 -2 10 4 18 2
~rten 1 -5 9 9 14 -2
~rtet 10 15 11 2 14 -10 18 -2
~rthd 1 3 4 -3 11 3 12 -2 18 3
~rthi 2 4 18 2
~rtic 18 3
~rtig 1 5 6 2 12 2 14 -2 16 -2 18 3
~rton 1 5 10 -7 16 13 18 -5
~rts> 5 -2 9 3 11 2 12 6 14 -4 16 -2 18 3
~rtur 5 5 8 -5 14 5
~rty> 0 2 1 -2 3 -3 6 -3 13 4 14 8 16 -7 17 -3 18 7
~rubb 6 -3 16 12 18 -2
~rubu 14 -3 16 3 18 5
~ruch 0 -3 1 2 7 -8 9 -2 13 4 14 2 16 -2 18 9
~ruck 6 -3 7 5 9 -8 10 3 11 -2 14 -2 15 -4 16 4 17 10 18 5
~rude 7 6 9 -5
~rufe 10 2 18 4
~ruh> 0 3 7 -3 18 2
~ruhe 2 2 5 -2 8 -2 16 -2 17 9 18 2
~rum> 3 2 4 -2 7 3 14 -2 16 12 18 -5
~rumb 14 8 18 -4
~run> 9 8 18 -4
~rund 7 3 14 2 18 2
~rung 0 -2 1 -3 6 -3 7 -3 9 -2 10 5 11 3 12 2 13 3 14 4 15 -2 16 -2 17 5 18 -3
~runn 6 -2 7 -2 9 19 10 -2 14 -3 16 -3 17 6 18 -5
~runs 0 2 7 -2 14 2
~runt 6 7 7 13 9 -2 14 -5 16 -2
~rurt 18 3
~russ 1 2 14 -2 16 4
~rust 14 6 18 -3
~rve> 18 4
~rvic 11 3
~rvin 4 3 14 -2 18 5
~rwal 1 -3 10 2 18 6
~rweh 14 -3 16 2 18 4
~rwel 1 -7 16 9
~rybo 5 4 12 -3 16 -2 18 5
~ryer 13 6
~ryon 2 2 13 5 15 -2 18 3
~ryth 1 7 4 -6 7 12 16 2 18 -6
~rywh 0 -3 4 2 6 -3 7 4 9 -3 16 10
~rzel 14 7 18 -3
~rzen 0 2 11 -2 14 2 18 3
~rzim 11 2
~rzli 1 2 11 2 18 3
~rzt> 4 3 7 2 9 3 14 -2 18 -3
~sade 6 2 14 -2 16 3 18 -2
~safe 14 2 18 3
~sage 9 -2 18 5
~said 1 -2 2 3 3 -2 6 2 13 2 14 -3 17 -2
~sam> 9 3 12 4 18 -2
~same 6 -2 9 3 16 2 18 4
~samm 4 3 5 -3 6 2 7 -3 10 -2 13 6 14 -4 15 -2 16 -2 18 11
~sass 5 -5 14 3 18 4
~sast 7 5 14 2 16 -2
~satu 9 5 10 -4 11 2 18 3
~saw> 4 -5 8 -3 14 13 15 -3 18 6
~says 3 4 4 2 7 5 14 -3 15 2 16 -2 18 -3
~sban 0 4 3 -5 10 2 16 -2 18 7
~sch> 6 -9 14 22 16 -4 18 -3
~scha 2 6 6 -2 8 -3 9 -3 10 3 14 15 16 -4 18 -3
~schb 9 19 14 -6 18 -6
~sche 5 2 6 3 7 7 8 2 9 -6 10 -3 12 -5 14 -6 15 8 16 -6 18 9
~schi 4 -3 5 2 6 -4 7 -3 9 3 10 -3 13 9 14 6 15 2 16 6 17 -2 18 -5
~schk 5 3 7 -3 9 6 13 4 18 -4
~schl 1 -3 3 -3 4 -2 6 -2 7 -6 8 11 10 -3 11 -2 13 3 14 3 15 4 16 -5 17 7
~schm 0 2 10 -6 11 -3 13 5 14 -3 16 15 17 -2 18 -4
~schn 1 -2 6 2 10 -3 11 -2 14 3 16 11 18 -4
~scho 0 9 7 2 9 -3 12 2 14 -4 16 -2 18 3
~schp 7 -2 9 2 18 3
~schr 3 2 4 -3 6 -2 9 -2 10 -4 13 4 15 -2 16 6 17 5 18 4
~scht 0 3 9 6 10 3 14 3 15 2 17 -2 18 -9
~schu 7 -3 8 11 9 2 10 -2 12 -2 14 -8 15 -2 16 2 18 8
~schw 0 2 1 6 4 2 6 -2 7 -3 8 -5 9 4 10 -2 14 15 15 -2 16 -4 18 -7
~scoo 15 2 16 -3 18 6
~scre 4 6 5 5 6 7 12 -2 14 -4 16 -2 18 -6
~sday 3 -3 6 4 10 -2 13 3 14 -2 18 5
~seco 2 3 9 -3 16 -2 18 7
~sed> 6 8
~see> 1 4 2 8 5 6 10 -5 14 -3 16 -3 18 2
~seem 7 5 15 2
~seen 3 2 17 -2 18 4
~sees 3 -6 4 3 8 -2 14 10 17 -3 18 2
~sehe 1 2 3 2 7 -2 9 -2 16 -2 18 6
~sehr 6 -5 10 -5 12 2 16 7 18 10
~sein 3 4 4 -2 6 3 8 -3 9 -2 10 -2 12 8 14 -4 17 -2 18 8
~seit 5 2 6 -3 7 -4 8 -2 9 2 10 -3 11 -2 14 -2 16 15 18 -4
~sel> 8 16 14 -2 15 8 18 -13
~selb 14 -2 18 5
~seme 7 12 12 4 14 -2 18 -6
~sen> 0 -2 4 -2 5 -3 8 5 10 -3 13 -2 14 -6 15 -5 16 3 18 15
~send 10 2
~senk 5 2 6 9 9 -2 12 -2 14 3 16 -2 18 -2
~sent 14 -3 18 8
~sept 7 2
~ser> 7 5 9 15 10 -2 11 10 13 2 14 -4 15 -2 16 -4 17 -2 18 -13
~sera 1 -3 7 -7 9 3 14 5 17 2 18 6
~serd 9 3 18 -2
~sere 9 11 14 -8 16 2 18 2
~serv 4 -3 11 3 14 -2 18 5
~ses> 6 2 14 2 15 7 16 -3
~seve 9 -2 14 8 16 -2 18 -3
~sewe 7 -3 9 18 14 -3 18 -4
~sgan 3 2 6 2 14 -2 18 2
~sgef 8 -2 10 4 11 3
~sger 7 -3 8 10 13 5 14 -2 15 -4 18 -2
~shar 14 2 18 3
~she> 3 -3 4 10 14 -4 17 -7 18 9
~shed 0 -2 1 5 6 2 8 2 10 -2 15 18 16 -3 18 -12
~sher 0 -5 1 -3 9 -2 10 -2 13 15 15 12 16 -2 18 -6
~shes 8 8 10 4 14 -2 15 -6 16 3 18 -2
~shin 0 -2 2 5 7 7 9 -6 14 -2
~shoc 16 2
~shoe 3 -6 4 2 10 -2 14 -2 15 2 16 -5 17 -3 18 19
~shop 18 7
~shou 1 2 4 -2 7 -2 8 -2 14 -4 16 2 17 8 18 2
~show 7 -11 9 14 11 3 12 3 13 3 14 -2 15 -2 18 -3
~shut 5 10 8 2 16 -2 17 7 18 -9
~shwa 13 7
~sibl 13 3 14 -2 16 2 18 4
~sich 0 4 1 -4 6 8 7 -4 9 3 11 2 15 -2 16 -3 18 -5
~sick 0 -2 16 2
~side 0 -2 1 9 3 5 4 -2 7 -7 9 8 12 -2 14 -2 15 -2 18 -6
~sie> 0 7 3 2 4 2 7 5 10 -2 14 -5 15 -2 16 -2 17 -3 18 2
~sign 3 -2 4 -3 9 -3 10 10 14 15 15 -3 16 8 17 -2 18 -11
~sin> 7 2 9 2
~sinc 0 -2 9 13 18 -7
~sind 5 -4 6 -5 9 -3 10 4 14 3 16 -3 18 10
~sing 0 6 1 -2 3 -2 5 7 6 -3 7 5 8 -2 9 -5 10 11 12 -5 13 -4 14 13 15 -5 16 -5 17 -5 18 -3
~sink 7 4 9 3 16 -2 18 -2
~sis> 6 -3 14 -2 16 2 18 5
~site 3 -2 14 -2 18 7
~sitt 3 2 7 2 18 3
~sitz 12 -2 18 2
~sive 13 2 14 -2 18 4
~six> 3 -2 5 -7 12 4 17 3 18 7
~skas 1 -2 2 3
~sks> 12 2 18 2
~slab 6 14 14 6 16 -5 18 -8
~slam 5 3 14 2 17 7 18 -4
~slan 17 -8 18 11
~slat 6 5 18 -2
~slee 0 2 17 -7 18 6
~slid 14 10 16 -2 18 -3
~slip 4 9 9 -4 14 -2 16 5 18 -4
~slow 10 3 12 2
~smal 1 -4 10 2 14 5 18 2
~smel 0 5 9 -2 11 2 13 2 16 7 18 -6
~smok 1 -4 2 -2 4 -2 13 -2 14 -2 15 10 16 9
~snt> 5 2 8 5 9 2 10 -3 11 -4 12 7 13 15 14 -4 15 4 16 -2 17 -2 18 -13
~soak 7 4 9 -3
~sock 1 -2 10 11 18 -3
~sofa 2 2 8 -3 14 -5 16 16 18 -5
~sold 1 -10 4 2 15 2 17 -3 18 11
~soll 10 2 14 3 18 4
~some 3 3 5 -3 6 -4 7 -3 8 -2 9 -2 11 -2 12 -3 14 -2 15 4 16 8 17 5
~son> 6 -7 11 3 18 8
~sons 9 -2 16 2 18 7
~soon 11 2 14 -2 16 2 18 4
~sorr 6 2 8 2 14 2 16 -2
~soun 0 2 10 2 14 -2 15 9 16 -2 18 -4
~spac 4 -3 7 -2 9 2 14 -2 18 8
~span 13 2 18 4
~spar 2 6 15 -3
~spat 2 3 9 -3 11 5 18 4
~spaz 8 4 15 5 18 -4
~spea 15 8 18 -6
~spec 8 2 10 10 12 2 14 -3 15 2 18 -5
~spee 11 3
~sper 6 -3 9 -2 10 -2 14 6 15 18 16 5 18 -17
~spha 11 2 14 9 18 -3
~spie 5 -6 10 -2 12 7 14 5 16 2 17 5 18 -8
~spin 0 9 13 3 14 -2 16 3 18 -4
~spla 3 -2 4 2 7 -3 9 3 12 4 13 2 16 -2
~spli 6 9 7 -8 9 8 14 -2 18 -2
~spon 4 16 5 -2 9 -2 10 -3 13 5 14 -3 15 -2 17 -2
~spra 7 -9 9 11
~spre 7 4 9 -4 15 9 18 -4
~spri 0 -2 7 -8 9 15 11 2 16 -2 18 -2
~spro 6 -3 9 2 16 2 18 3
~spru 2 2 6 -4 7 5 9 -5 12 3 13 5
~spul 7 2 9 6 13 7 14 -2 18 -6
~ssad 6 2 14 -2 16 3 18 -2
~ssag 9 -2 18 5
~ssch 1 3 14 6 18 -2
~sse> 2 2 4 2 9 -2 10 -3 14 6 16 -2 17 3 18 -2
~ssed 6 11 14 -4 16 -2
~ssel 8 16 9 -2 14 -4 15 9 16 -2 18 -8
~ssen 0 -2 5 -3 6 2 8 5 10 -4 13 -2 14 -8 15 -4 18 14
~sser 1 -2 7 3 9 17 10 -2 11 8 13 2 14 -4 15 -2 16 -4 18 -9
~sses 6 3 18 -2
~ssga 3 2 6 2 14 -2 18 2
~ssin 0 7 1 -2 3 -2 5 8 6 -3 7 -3 8 -3 10 12 12 -5 13 -4 14 16 15 -5 16 -4 18 -9
~sst> 1 9 2 9 6 6 11 3 13 -4 15 -3 16 -6 17 -4 18 -2
~sste 11 2 14 15 18 -10
~ssur 6 -2 9 4 11 3
~ssve 6 2 14 -3 16 2 18 2
~stad 3 -2 10 4 18 2
~staf 6 3 16 -2 18 3
~stai 1 6 2 3 3 5 4 -4 5 -2 6 7 7 9 9 -3 11 -2 14 -12 15 -2 16 5 17 5 18 -11
~stal 0 2 4 -4 14 3 15 3
~stan 4 -2 11 -2 17 3 18 5
~star 7 -3 13 9 15 -2 16 -5 17 3 18 4
~stat 0 -3 2 -2 6 2 9 -3 11 7 13 3
~stay 5 8 8 -2 10 5 17 -2 18 -3
~ste> 6 -6 7 -4 9 5 14 12 16 8 18 -11
~stec 0 -2 10 4 15 -2 16 -2 18 4
~sted 8 2 14 -2 15 2 18 3
~steh 7 5 8 -2 10 -2 12 2 14 -8 16 10 17 -2
~stei 1 8 7 -2 14 8 16 -2 17 2 18 -5
~stel 3 -2 4 -2 5 -5 6 2 9 -2 14 12 15 -2 16 -3 17 -2 18 5
~sten 0 -2 1 -3 2 16 5 -4 6 -2 7 -3 10 -7 12 -2 14 2 16 11 17 -2 18 -3
~ster 1 4 2 9 3 -2 4 2 6 2 7 2 9 -5 11 -2 13 -2 14 3 17 -2 18 -9
~steu 1 2 5 2 12 -2 18 2
~stic 12 3 14 3 15 2 18 -3
~stif 2 -2 9 2 10 2 15 2
~stil 7 -5 12 -3 14 5 18 5
~stim 18 3
~stin 1 14 9 5 10 -2 12 -2 14 -3 16 8 18 -10
~stna 12 2 18 3
~stoc 0 -2 6 5 7 -2 10 20 12 5 14 -6 16 -2 18 -12
~stoh 8 -3 18 6
~stol 0 -2 18 5
~ston 6 -3 14 -2 16 16 18 -4
~stop 7 2 9 9 10 4 13 3 14 -3 16 -2 17 -4 18 -2
~stor 1 10 6 13 7 10 10 -2 11 3 14 -12 16 -8 17 4 18 -14
~stra 3 6 6 2 8 -3 9 2 10 -3 14 -7 15 4
~stre 3 3 7 3 8 19 9 -2 11 -2 13 -2 14 -9 15 -5 16 -2
~stri 1 -4 6 -3 9 -2 14 33 16 -2 18 -13
~stro 3 2 4 -3 7 -3 8 3 15 -3 16 18 17 -2 18 -7
~stru 4 9 6 2 14 -3 16 12 18 -12
~sts> 1 -11 15 -2 16 -2 17 6 18 13
~stuc 2 -2 6 3 9 2 10 -2 14 3
~stud 14 -2 18 10
~stuh 2 2 12 14 16 -4 18 -7
~stun 1 3 4 8 5 -3 6 2 9 -2 10 -2 14 -2 15 -2 16 -2 17 9 18 -5
~stur 6 11 8 13 9 -2 16 -4 17 -2 18 -5
~stwa 11 2 14 -2 18 5
~sude 12 2 18 3
~sund 13 2 14 -2 18 4
~supp 0 -2 7 -4 9 4 16 2 18 3
~sura 7 5 18 -3
~sure 1 5 6 -2 9 3 11 2 14 -2 18 -2
~susp 8 2 14 -2 15 3 18 3
~sver 6 2 14 -3 16 2 18 2
~swer 5 4 7 -2 12 -4 18 7
~szah 9 -2 13 5 14 -2 16 -2 18 4
~tabl 5 3 7 2 9 -2 12 -2
~tach 5 9 14 -3
~tack 3 -5 14 6 17 -3 18 10
~tadt 3 -2 10 4 18 2
~taff 6 3 16 -2 18 3
~tag> 0 8 3 -2 6 -2 16 -2 18 3
~tage 5 6 14 -2 16 22 18 -18
~tagl 3 3 18 2
~tags 3 -4 17 12 18 -5
~tain 1 16 4 -2 6 -2 7 11 9 8 10 -2 11 -2 14 3 15 -2 16 10 17 -2 18 -27
~tair 1 6 2 3 3 6 4 -4 5 -2 6 8 7 11 9 -3 11 -2 14 -9 15 -2 16 -2 17 5 18 -10
~take 9 2 10 -5 11 -2 13 11 14 12 15 -2 16 -4 17 -2
~tal> 2 2 5 13 14 -2 18 -8
~talk 6 2
~tall 0 2 4 -4 14 3 15 3
~tan> 18 5
~tand 4 -2 18 7
~tank 0 -3 7 2 9 -2 14 2 18 4
~tap> 2 3 7 -4 9 16 11 -2 13 -3 14 -2 18 -3
~tare 14 4 18 2
~tark 7 -4 9 3 10 3 14 3 16 -4 17 2 18 2
~tart 9 -2 10 -2 11 2 13 12 14 -4 16 -2 17 4 18 -2
~tarv 4 3 14 -2 18 5
~tasc 5 -2 12 -8 18 10
~tast 3 2 7 -5 9 17 14 -2 17 -2 18 -6
~tate 0 -2 2 -2 14 5 16 2
~tati 0 -3 6 2 9 -3 13 3 18 3
~taxe 4 2 15 2
~tays 10 6
~tbes 18 3
~tbri 18 6
~tch> 6 -3 8 3 9 3 10 10 14 -2 15 -4 16 -4 17 6 18 -7
~tche 5 -2 6 -2 7 6 12 8 13 -2 17 -3 18 2
~tea> 3 2 14 -3 16 2 17 -2 18 3
~teck 0 -2 10 4 15 -2 16 -2 18 4
~tect 0 3 1 -2 15 7 18 -3
~ted> 0 -3 5 11 9 -2 11 -2 16 -4 18 5
~tehe 2 2 6 -2 18 3
~teht 3 -2 7 5 8 -2 9 2 10 -2 12 2 14 -8 16 11 17 -2
~teig 1 10 14 -3 16 -2 17 3 18 -3
~teil 6 -2 16 2 18 3
~tein 6 2 7 -3 14 11 18 -2
~tel> 3 -2 5 -6 10 4 12 13 16 -2 18 -4
~tell 3 -2 4 -5 5 -4 6 5 9 -2 14 10 15 -2 16 -3 17 -2 18 7
~temb 7 2
~teme 2 -2 10 2 16 2
~ten> 1 -5 2 5 3 -2 5 -2 6 2 7 -4 8 5 10 -6 15 -3 16 9 17 -2 18 4
~tens 9 -2 14 -4 15 4 18 6
~tent 8 3 14 -2 16 -2
~ter> 0 3 7 5 9 4 13 -2 15 -2 16 -2 17 -2
~terb 2 2 14 4 15 2
~terc 15 6 18 -5
~tere 2 2 6 -2 18 5
~terg 0 2 7 2 14 -4 16 3
~terl 2 3 9 -2 18 3
~term 3 -2 7 -2 12 2 14 -2 16 -2 17 -2 18 13
~tern 1 -3 4 -2 6 -2 7 2 9 -3 10 11 14 2 16 -3 18 4
~terr 1 -11 6 -4 14 3 15 6 16 -2 17 2 18 10
~ters 11 -2 14 14 16 -6
~tert 1 9 2 13 6 -2 15 4 16 -3 18 -12
~tery 1 2 15 8 18 -3
~tes> 2 2 6 3 7 -8 8 -2 9 4 13 -2 14 -2 16 4 18 2
~test 12 -4 15 10
~tet> 7 -3 9 9 10 13 11 2 14 -10 16 -4 18 -3
~teue 1 2 5 2 12 -2 18 2
~than 1 -3 11 -2 12 -4 14 -3 16 -2 18 14
~that 0 2 2 -2 3 -4 4 -2 7 12 8 3 11 -3 14 -7 15 -2 17 -2 18 6
~thda 1 3 4 -3 11 3 12 -2 18 3
~the> 9 -2 14 4 15 -2 16 2
~them 6 -3 7 -2 9 -3 10 2 11 -5 17 2 18 13
~ther 1 2 2 -2 3 -2 4 2 5 5 10 -3 11 4 12 -2 14 -2 15 -2 16 5
~thes 13 2 14 4
~they 4 -2 9 -2 10 7 14 -4 15 -2 16 -5 17 10 18 3
~thic 1 2
~thin 1 5 3 -2 4 3 5 -2 6 -2 7 5 9 -5 10 -2 12 -3 13 -2 14 -4 15 -3 16 2 17 6 18 4
~this 1 -2 5 10 9 3 11 -3 12 -3 14 -6 16 -4 17 -2 18 8
~thol 4 -3 14 17 18 -8
~thou 0 4 3 -2 8 2 9 2 13 -2
~thre 1 -2 6 -2 10 2 11 -2 13 2 14 -3 16 3 17 -2 18 7
~thro 2 4 3 7 4 6 6 -2 7 7 8 3 9 -6 16 -2 17 -2 18 -9
~tice 0 2 5 -6 9 3 12 -5 16 2 18 8
~tick 12 3 14 3 15 2 18 -3
~ticl 18 3
~tief 6 -6 7 27 9 -3 10 -2 16 4 18 -15
~tiff 2 -2 9 2 10 2 15 2
~tig> 6 3 7 -3 8 -3 9 3 12 4 14 -2 16 -3 18 5
~tigt 7 3 14 2 18 2
~til> 5 -2 9 2 14 -2 15 4 16 2 17 3 18 -2
~tile 6 -12 14 16 16 -2 17 2
~till 7 -5 12 -3 14 5 18 5
~time 6 -2 7 3 10 4 11 -2 12 -3 14 -3 16 -4 18 10
~timm 18 3
~ting 0 -3 1 8 3 11 4 -3 6 -3 7 15 8 -2 9 -6 10 -6 11 5 13 -2 14 -3 15 3 17 12 18 -23
~tink 9 6 12 -2 14 -2 16 11 18 -5
~tion 0 -2 2 5 6 2 7 -2 9 -4 10 5 13 2 16 -4
~tisc 14 12 18 -6
~tist 9 4
~tle> 2 -2 10 8 11 2 12 2 13 -2 14 -2 18 -2
~tles 7 -2 8 -4 9 3 14 -8 16 15
~tlic 5 -4 9 -2 12 2 18 9
~tly> 0 -3 4 -2 5 3 7 -2 11 5 14 -2 18 3
~tmen 8 3 18 5
~tnah 12 2 18 3
~toch 3 2 9 2 16 2
~tock 0 -2 6 5 7 -2 10 20 12 5 14 -6 16 -2 18 -12
~toda 6 4 14 -2
~tohl 8 -3 18 6
~toil 9 9 18 -3
~told 14 4 16 -2
~tole 0 -2 18 5
~tomo 1 -2 2 2 6 2 13 3 14 -2 17 -2
~ton> 1 5 6 -2 10 -8 12 8 14 2
~tone 6 -3 14 -2 16 16 18 -4
~tonn 9 -2 16 12 18 -4
~too> 11 4 14 -2 17 -2 18 3
~top> 1 2 9 3 14 -2 15 10 16 -3 18 -4
~topf 6 -4 9 12 14 3 18 -5
~topp 7 2 9 -3 10 7 14 -2 17 -5 18 4
~tor> 1 -2 4 -2 7 2 9 -4 10 -2 11 10 12 7 14 3 16 -6 18 -4
~torb 6 9 14 -7
~tore 1 14 2 -2 7 13 10 -2 16 -5 18 -11
~torm 9 3 16 -2
~tors 11 2 15 3 18 -3
~tos> 1 -4 4 -2 5 -2 6 5 7 -2 9 2 14 -3 16 -2 18 9
~touc 2 5 10 -2
~towe 7 4 9 -2
~tpat 6 4
~tpun 3 -2 7 3 9 2 14 -3 18 5
~trac 5 -2 9 4 16 4
~traf 14 -2 18 4
~trag 12 3 14 -2 16 -2 18 6
~trai 1 5 6 2 12 2 14 -2 16 -2 18 3
~tran 2 -2 3 7 6 9 8 -9 9 -3 10 6 11 -2 14 5 16 4 17 -3 18 -3
~trap 7 -2 9 2
~tras 2 2 6 4 9 2 10 -2 14 -6 18 4
~trau 6 -2 16 5
~trea 1 4 7 8 9 -3 14 -2 16 2
~tree 3 2 7 -2 8 16 9 -2 10 -2 11 -2 13 -2 15 -5
~trem 14 4 18 2
~trep 1 9 6 5 7 2 9 -3 12 -2 14 -6 16 3
~tric 1 -4 6 -3 7 -2 9 -3 10 2 14 27 18 -7
~trif 18 3
~trim 6 2 14 -2 16 2
~trip 2 -2 6 -2 10 7 13 -3 14 25 16 -8 18 -8
~troc 1 2 13 4
~trok 4 -3 14 4
~trom 0 2 9 -3 14 -3 16 17 18 -8
~tron 7 -4 9 6 16 8 18 -4
~trop 3 2 9 3 18 2
~truc 14 -2 15 -4 18 8
~try> 6 -3 8 8 14 -9 16 2 18 5
~tsch 5 3 6 2 7 -4 9 4 10 -2 14 6 16 -5 17 -2
~tsid 1 11 3 5 10 2 14 -2 16 -6 18 -6
~tsph 11 2 18 3
~tspl 3 -2 4 2 18 2
~ttac 3 -4 5 6 9 -2 14 3 16 -2 17 -4 18 10
~tte> 0 5 1 -3 4 -5 5 -2 6 -5 7 2 8 -3 11 7 16 8 17 -2
~tten 0 -4 2 -5 3 -4 4 2 6 5 7 -2 8 2 9 -2 10 -2 13 2 14 7 16 5 17 -3
~tter 0 -2 5 -4 6 -2 9 10 10 -2 11 -2 14 6 15 5 16 -4
~ttin 1 5 3 8 6 -2 9 -2 10 -3 11 -2 15 -2 16 5 17 -4
~ttle 2 -2 7 -2 8 -4 9 3 10 7 11 2 12 2 13 -2 14 -9 16 12 18 -2
~tton 10 -5 12 9
~ttwo 1 5 10 -3 18 7
~tuck 2 -2 6 3 9 2 10 -2 14 3
~tudi 14 -2 18 10
~tuhl 2 2 12 14 16 -4 18 -7
~tund 1 4 5 -3 6 2 14 -2 15 -2 16 -2 17 10
~tung 0 2 1 3 4 6 7 -4 9 5 11 3 14 -2 15 -2 16 -2 17 -3
~tur> 3 6 5 3 6 -2 8 9 9 -2 10 -3 14 11 16 -4 17 -3 18 -9
~turd 9 5 10 -4 11 2 18 3
~ture 2 -2 3 -3 5 -2 14 -6 16 6 17 7 18 6
~turm 6 6 14 -5
~turn 6 -2 7 8
~turz 6 15 14 -3 16 -2 18 -5
~twag 11 2 14 -2 18 5
~twas 7 -2 15 7 18 2
~twee 5 12 9 -2 12 -3 18 -2
~twic 1 2 5 -5 12 6 16 -2 18 2
~two> 0 2 3 13 7 -2 10 -2 11 -2 14 -2 16 -3 17 -4 18 2
~twoc 1 5 10 -3 18 7
~twor 8 3 14 -2 18 4
~tze> 3 -2 7 -3 9 3 12 5 16 3 18 -4
~tzen 9 3 14 4
~tzli 7 5 14 -2 18 3
~tzt> 2 25 4 -3 6 -4 7 -3 9 3 10 -5 16 -3 18 -2
~tzte 1 -8 14 8 18 4
~ualm 1 3 2 2 16 -3
~ubbi 6 -3 16 12 18 -2
~ube> 4 2 6 2 18 -2
~uber 6 10 7 -3 9 4 10 -2 14 -6 16 -2 17 3 18 -2
~ubli 6 5 14 -3 18 3
~ubt> 1 -5 12 2 16 2 18 3
~ubun 14 -3 16 3 18 5
~uch> 0 -2 1 8 7 -6 8 2 9 -2 11 -2 12 -2 14 -2 18 6
~uche 1 3 4 2 6 -2 7 2 9 -3 10 -5 14 -2 16 3 18 5
~uchm 15 12 16 -2 18 -3
~ucht 7 11 9 -7 10 2 11 9 18 -5
~uck> 2 -2 9 2 10 -3 14 2 15 -2 18 7
~ucke 6 2 7 11 9 -8 11 3 14 -2 16 -3 18 -2
~uckr 11 -2 14 2 16 -2 18 8
~uckt 2 2 9 -4 10 5 14 -2 17 16 18 -10
~uckw 1 2 11 2 18 3
~uddl 7 -2 14 -3 16 13 18 -6
~udel 7 6 9 -5
~uden 12 2 18 3
~udiu 14 -2 18 10
~udly 8 -4 17 8
~uen> 0 4 7 -3 8 2 14 -2 16 -2 18 7
~uer> 1 -4 6 8 14 -4 18 5
~uern 1 2 5 2 12 -2 18 2
~uert 5 -3 6 3 14 -2 18 9
~uerw 14 -3 16 6 18 2
~uest 1 -11 10 2 14 -3 16 -2 17 6 18 13
~ufah 7 -2 9 2 18 3
~ufen 9 -2 14 -4 15 12
~ufge 0 12 7 2 8 5 9 -2 12 6 13 -6 14 -6 16 -3
~uft> 9 7 14 -2 16 2 18 -5
~ufzu 4 -2 5 3 8 -2 9 -2 10 2 12 15 14 -3 18 -5
~uge> 0 2 4 -3 8 5 11 -3 14 15 16 -2 18 -8
~ugen 1 16 10 -2 14 -2 16 -3 17 7 18 -10
~ugh> 0 4 2 2 3 -2 7 7 8 11 9 -5 10 -2 13 -2 14 -6 17 -2 18 -2
~ught 1 19 2 -2 6 3 11 -2 14 -2 16 -3 18 -5
~uhe> 7 -3 11 2 12 -2 14 -2 17 2 18 11
~uhen 2 2 18 3
~uhl> 2 2 12 14 16 -4 18 -7
~uhls 9 -3 13 6 16 9 18 -5
~uhr> 9 8 14 -2 16 -3 18 3
~uild 0 9 1 -2 6 -3 7 -3 8 7 9 2 14 -7 16 2 17 5 18 -3
~ulan 18 5
~ulb> 10 5
~uld> 1 -2 2 -2 5 -3 6 2 7 -4 9 -3 10 3 12 -3 14 10 16 -2 17 -3 18 12
~ule> 7 2 16 2 18 5
~ull> 0 -2 1 10 6 -4 7 -2 9 -5 10 -2 11 -2 14 13 15 -2 16 6 17 9 18 -12
~ulle 9 -2 16 8 18 -2
~ullr 1 7 16 -6
~ully 9 11 14 -4 18 -2
~ulma 9 -2 13 5
~ult> 1 4 9 2 11 3 15 -3 18 -2
~umbe 5 -3 9 -5 10 4 12 -3 18 9
~umbl 14 8 18 -4
~ume> 14 -2 16 2 17 14 18 -11
~umen 7 -3 11 3 14 -3 18 10
~umge 14 15 16 -2 18 -8
~umme 0 8 1 -2 10 -2 11 -2 14 10 16 -8 17 -2 18 3
~ummt 2 16 14 -2 15 4 16 -4 18 -7
~umpe 9 2 14 -4 16 10 18 -5
~ums> 10 22 14 -5 15 -7 17 -3
~umzu 15 -2 18 5
~unci 6 5 14 -3 18 3
~und> 1 2 2 5 5 -2 6 2 7 4 8 -2 9 -3 10 -2 11 -2 13 -2 14 -2 15 2 16 2 18 -5
~unde 1 -3 2 -2 5 -3 6 9 7 4 9 -6 11 7 12 -2 14 -6 15 -2 16 5 17 3 18 -6
~undi 0 2 9 3 15 -2 18 3
~undl 1 2 7 2 18 3
~undr 13 18 14 -2 18 -7
~unds 10 3 17 2
~unfa 12 2 14 -3 18 6
~ung> 0 -3 2 -2 4 2 6 -2 9 -2 10 5 11 10 13 2 14 -2 15 -3 16 -4 18 3
~unge 7 -8 9 3 10 2 12 3 16 -2 18 8
~ungs 2 2 8 8 14 -3 16 -2
~unk> 9 9 14 5 18 -5
~unke 0 -2 2 5 7 -2 10 21 14 -2 15 -3 18 -10
~unkt 3 -2 7 2 14 -3 18 4
~unne 7 -3 9 20 14 -2 18 -7
~unni 6 -2 9 4 16 -2 17 7
~unre 13 2 14 -2 18 4
~unru 12 2 18 3
~uns> 0 2 5 3 6 2 7 8 9 -2 11 -2 12 -4 14 -3 15 -2 16 3 17 10 18 -11
~unsc 1 2 11 2 18 3
~unse 9 10 14 -8 16 2 18 2
~unte 1 4 6 4 7 13 8 13 9 -3 10 -5 11 -2 14 -6 15 -4 16 -4 18 -4
~unti 2 -4 5 -2 9 2 10 5 14 -2 15 4 16 2 17 3 18 -2
~untr 6 -3 14 -2 16 2 18 6
~unub 12 2 14 -3 18 6
~upbo 14 4
~uppl 0 -2 7 -4 9 4 16 2 18 3
~upst 3 5 14 -2 17 14 18 -8
~uran 7 5 18 -3
~urch 4 -2 6 7 10 2 14 -2 16 -4 18 4
~urda 9 5 10 -4 11 2 18 3
~urde 1 -3 3 2 5 -4 6 -3 8 9 9 -3 10 -2 14 8 15 -4 16 3 17 -2 18 4
~ure> 1 6 2 -2 5 -2 6 -2 9 2 11 2 14 -7 16 5 18 3
~ured 1 -2 4 5 6 -2 14 -3 16 -2 18 9
~urge 0 -3 11 2 18 6
~urin 16 2 17 -8 18 7
~urm> 6 6 14 -5
~urn> 6 -2 7 8
~urne 7 2
~urni 1 -8 5 -2 10 9 14 -5 16 5 18 8
~urnt 10 2
~uro> 5 -2 8 -2 14 2 18 8
~urry 14 -3 18 3
~urs> 1 -7 4 -2 6 -6 9 2 14 -2 16 5 17 18 18 -4
~urse 6 -2 10 5 14 -2 18 5
~urst 7 6 11 -2 14 3 18 -2
~urt> 3 5 4 -7 14 5 18 4
~urta 1 21 4 -2 14 15 18 -20
~urte 18 3
~uruc 6 -3 16 5
~urve 18 4
~urz> 7 2 10 9 14 -3
~urze 6 3 14 3 18 -3
~usam 4 3 13 3 14 -4 18 10
~usba 0 4 3 -5 10 2 16 -2 18 7
~usch 9 8 10 4 14 -3 15 3 18 -7
~use> 2 2 5 -4 6 4 10 5 12 -6 13 -3 14 -4 16 -5 18 13
~usge 8 7 10 3 11 3 14 -4 15 15 16 -2 18 -14
~ush> 8 18 9 5 10 -2 14 -5 18 -8
~ushi 7 6 9 -4
~usla 17 -8 18 11
~uspe 8 3 14 -2 15 2 18 2
~uss> 1 -3 7 -7 9 15 14 5 15 -2 16 -3 18 -2
~usse 6 3 8 13 12 3 14 -5 15 6 18 -13
~ussg 3 2 6 2 14 -2 18 2
~usst 11 2 14 15 18 -10
~ust> 0 -2 3 2 6 8 7 2 8 4 11 3 15 -5 16 -3 17 -2 18 -3
~usta 0 2 4 -2 7 2 10 2 14 3
~uste 14 9 18 -5
~ustu 8 11 10 -2 14 6 16 -3 17 -2 18 -3
~utch 0 3 3 2 10 -2 14 -2 16 5 17 -2 18 3
~ute> 0 2 5 -2 6 -4 8 -2 9 -2 15 2 16 8 17 3 18 3
~uten 0 8 1 2 5 4 6 3 7 3 14 -4 16 -3 18 -4
~utes 0 2 7 -9 9 -2 10 2 16 -2 18 11
~utet 7 -3 9 11 16 -4
~utli 5 -5 14 3 18 4
~uto> 7 -2 16 -2 18 7
~utos 1 -4 4 -2 5 -2 6 5 7 -2 9 2 14 -3 16 -2 18 9
~utsi 1 11 3 5 10 2 14 -2 16 -6 18 -6
~utt> 8 -3 9 4 14 5 15 -2 16 -2 18 6
~utte 2 -4 14 13 16 6 18 -9
~utti 16 12 18 -4
~utto 10 -5 12 9
~utz> 6 6 16 -2 18 -2
~utze 7 -3 9 4 12 8 16 -3 18 -4
~utzt 15 3
~uzun 12 2 14 -3 18 6
~uzzi 9 -2 12 -2 16 -3 17 16
~valv 7 3 11 3 18 -2
~vanc 8 3 14 -2 16 -2
~vato 12 11 18 -5
~vats 11 2 18 3
~ved> 4 -3 5 5 7 -3 9 4 12 -3 14 -2 17 2 18 4
~vel> 6 -2 7 10 9 -8 14 2 15 -2 16 14 18 -7
~vely 14 -2 17 2 18 5
~veme 6 2 7 -2 9 2 14 6 18 -4
~ven> 1 5 2 14 10 -4 11 -3 14 2 16 -3 18 -5
~veni 1 2 6 -2 10 2 16 -2 18 3
~ver> 1 -2 2 5 4 -2 6 13 7 -3 9 -5 10 -4 11 -2 14 5 15 3 16 -2 17 -3
~vera 9 -2 14 8 16 -2 18 -3
~verb 10 -2 15 8 16 -2
~verd 1 -3 4 3 6 -5 9 -2 14 -4 15 6 16 14 18 -6
~verf 9 -4 16 9
~verg 5 -2 10 11 12 -8 18 5
~verh 5 -5 6 -4 10 10 12 5
~verk 7 -3 9 3 14 6 18 -2
~verl 4 -3 14 2 15 5
~vern 4 3 6 2
~verp 2 18 3 2 13 -11 18 -5
~verr 1 2 2 2
~vers 0 -5 1 -2 5 -2 6 3 7 -3 9 5 11 3 13 3 14 -5 15 -2 18 8
~veru 18 3
~verw 1 -3 10 2 18 6
~very 1 3 3 -4 6 -2 7 5 10 -4 11 -3 13 3 14 -3 17 9 18 -2
~ves> 3 -2 9 4 14 -2 16 4
~vice 11 3
~viel 1 6 4 2 9 -3 10 -2 14 -4 15 -2 17 -3 18 10
~vier 3 -2 6 -3 10 4 14 2 18 2
~ving 1 2 4 2 6 -2 7 2 9 -3 12 -2 14 2 15 -3 18 7
~voll 16 4 17 2 18 -3
~vom> 1 -3 6 11 7 -5 10 8 14 -5 18 3
~von> 4 3 5 2 7 5 9 -6 14 -3 16 7 17 3 18 -6
~vor> 1 10 3 -2 7 -6 9 6 14 12 17 -2 18 -7
~vora 11 2 18 2
~vorb 2 2 3 2 9 -3 14 -2 16 10
~vord 6 14 14 -5 16 -2 18 -3
~vorg 3 -2 10 4 18 2
~vors 9 -2 18 7
~wach 7 -3 9 7 14 -6 16 4 18 4
~wack 6 -4 9 16 14 5 16 -2 18 -7
~wage 7 3 9 -5 14 -3 15 -2 16 19 18 -5
~walk 0 -2 3 -2 8 12 14 -6 16 10 18 -4
~wall 1 2 6 -3 9 -2 10 -2 14 9 16 9 17 -2 18 -6
~walt 1 -3 9 -2 14 6 15 -2 18 5
~wand 2 2 3 -2 6 5 7 10 14 6 16 -4 17 2 18 -9
~wann 11 3 12 3 14 -4 15 2
~want 4 3 5 -6 12 -5 14 3 15 2 18 10
~war> 1 -5 4 4 10 -4 11 -2 13 -2 14 -2 16 -3 17 -2 18 19
~ward 6 2 8 -3 14 15 16 -2 18 -4
~warm 7 -4 9 -13 10 -2 11 26 13 7 14 -3 15 -2 18 -2
~waru 18 5
~warz 1 9 6 -2 14 10 18 -8
~was> 2 -2 4 3 5 -2 6 -2 10 -4 11 -4 12 5 13 -2 14 -5 16 9 17 -4 18 9
~wasc 5 2 7 3 13 9 16 -2 18 -5
~wash 0 -4 2 4 9 2 13 9 14 -2 18 -3
~wass 1 -2 7 4 9 18 10 -2 11 9 14 -4 15 -2 16 -3 18 -8
~wate 2 -2 6 -2 7 7 9 15 10 -2 11 5 14 -3 16 -4 17 -2 18 -6
~way> 0 -2 1 -2 5 -2 6 12 7 2 8 -2 9 -5 10 -2 11 -2 12 -2 17 -2 18 4
~weap 3 -2 18 5
~weat 14 -2 17 2 18 5
~webs 0 -2 2 2 6 -2 18 5
~wed> 1 -3 11 2 17 5 18 3
~wedn 6 5 12 2 14 -2 18 2
~week 11 -2 14 3 15 -2 17 5
~ween 5 12 9 -2 12 -3 18 -2
~weg> 7 -6 8 -2 9 10 16 5 18 4
~wege 1 -3 17 7
~wegt 18 3
~wehr 14 -3 16 2 18 4
~wei> 5 7 7 -5 10 3 14 4 18 -5
~weil 5 -2 16 2 18 3
~weis 10 3 18 5
~weit 0 2 2 2 6 -3 7 2 12 -2 14 -4 16 6
~welc 1 4 8 2 10 -2 16 -2 17 2 18 3
~well 1 -6 4 8 5 3 12 -3 14 -2 16 6
~wemm 7 -3 9 6 18 -2
~wenn 1 -3 2 9 7 -3 18 2
~went 1 18 14 -3 15 -2 16 -2 18 -4
~wer> 1 -3 2 13 3 -2 5 -2 6 -2 7 -11 8 -6 9 16 11 -2 12 -2 13 -2 15 -3 16 7 17 -2 18 -2
~werd 9 6 10 2 14 18 16 -3 17 12 18 -25
~were 1 -2 4 -2 7 2 9 -2 10 -2 14 -3 15 4 16 -3 18 11
~werk 16 4 18 2
~wet> 9 -2 14 21 18 -10
~wful 1 3 16 -2 18 2
~what 0 -2 5 2 7 4 8 -2 12 -4 16 3 17 -2 18 10
~when 2 3 4 -3 5 -2 6 -2 9 3 10 8 11 -2 12 3 13 -4 14 3 15 9 16 -3 17 -2 18 -10
~wher 0 -3 6 3 9 -4 14 -4 16 6 18 5
~whic 0 -2 1 2 6 -2 10 11 18 -4
~whil 4 3 6 3 9 -4 16 2
~who> 1 -9 4 2 7 -2 14 -5 16 7 18 11
~whol 7 -2 9 4 13 2 14 -2 16 -2 18 3
~why> 16 4 18 4
~wice 5 -5 12 6 18 2
~wie> 0 22 1 -3 9 -2 10 2 13 -6 14 -2 16 -9 18 4
~wied 2 2 5 -2 9 -2 11 5 14 -4 16 -2 17 -2 18 12
~wier 18 3
~wies 7 -4 9 6 14 -2 16 20 18 -14
~wife 1 -2 3 2 4 10 18 -5
~will 1 3 3 2 4 -2 9 2 10 -2 13 2 15 -2 16 -3 17 -6 18 9
~wimm 7 2
~wind 0 4 2 -2 6 8 18 -4
~wing 0 9 6 16 7 -3 9 -5 10 -2 14 4 15 -2 16 6 17 -2 18 -12
~winz 3 3 18 3
~wir> 0 2 6 -3 11 -2 14 2 16 -3 18 5
~wird 0 -3 1 -2 4 -2 6 -3 7 10 10 -3 11 -4 13 4 16 -4 17 4 18 6
~wire 2 7 6 -3 10 -2 14 2
~wisc 5 7 7 2 9 -2 16 -6 18 8
~with 0 -3 5 -3 6 -4 9 -3 12 2 14 3 17 7 18 7
~witt 9 5
~wly> 18 3
~wnst 7 20 18 -11
~woch 1 3 9 7 10 -2 14 -3 15 -2 16 2 18 2
~wohl 0 9 6 2 8 -3 14 -3 15 -4 18 3
~wohn 0 -4 1 2 3 -2 5 2 8 8 11 10 14 -5 16 -3 18 -7
~woke 4 3 14 -2 18 5
~woll 1 2 10 2
~wont 7 2 8 -2 13 5 14 13 16 -5 18 -5
~work 0 -3 3 -2 4 -2 5 -7 6 -2 7 -2 9 6 10 16 12 2 14 -5 18 2
~wors 10 -2 12 2 14 5 18 3
~wort 8 3 14 -2 18 4
~woul 1 -4 4 -3 7 -3 12 2 13 2 16 -2 18 11
~writ 10 2 18 2
~wron 6 -2 10 -2 12 4 14 5 18 2
~wuns 1 2 11 2 18 3
~wurd 1 -3 3 2 5 -4 6 -3 8 9 9 -3 10 -2 14 8 15 -4 16 3 17 -2 18 4
~wurz 14 7 18 -3
~www> 16 2 18 4
~xact 5 3 12 2 14 -2 18 5
~xamp 16 2 18 4
~xcel 6 3 16 -2 18 3
~xed> 12 -2 14 -2 18 6
~xes> 14 -2 15 2
~xpec 0 -2 1 2 11 -2 18 4
~xplo 1 7 18 -4
~yard 2 7 3 4 7 14 10 -7 14 -5 15 -2 16 -4 17 16 18 -15
~ybod 1 8 5 4 8 7 12 -3 14 -7 16 -2
~ycli 4 9 14 4 16 -2 18 -4
~ydra 14 -2 15 -4 18 8
~year 3 -2 7 -8 14 6 18 5
~yell 0 14 7 -2 9 -2 18 -4
~yer> 13 6
~yes> 0 3 1 17 4 -2 5 3 9 -2 10 -2 13 -3 14 -3 16 -4 18 -2
~yet> 18 4
~ygro 14 6 16 2 18 -2
~ying 3 7 4 7 8 -5 9 -2 10 -2 14 -6 15 7 16 6 18 -6
~yone 8 10 10 -2 13 3 14 -5 15 -4 18 5
~you> 1 2 2 5 3 -2 4 3 7 -9 9 -2 10 -4 12 -4 14 -4 18 13
~your 1 -3 8 3 14 -2 16 -2 18 6
~ythi 1 8 4 -6 7 11 10 -2 14 -3 17 -2
~ywhe 0 -3 4 2 6 -3 7 4 9 -3 16 10
~zahl 1 -6 7 -3 10 5 13 3 14 -7 16 -2 18 11
~zahn 7 2 9 4
~zaun 2 -4 7 -2 9 2 14 6
~zehn 6 -3 7 4 9 -2 14 5 18 -2
~zeit 1 2 7 3 14 -3 17 -3 18 7
~zen> 7 -4 9 6 13 3 18 4
~zern 17 -8 18 11
~zieg 6 16 14 -3 18 -7
~zieh 0 2 1 2 9 -2 13 2 16 3 18 -2
~zier 8 4 15 5 18 -4
~zig> 3 3 5 5 14 -3 16 2
~zimm 3 2 6 3 8 -4 11 4 14 3
~zing 9 -2 10 -2 11 6 12 -3 16 -3 17 15 18 -3
~zisc 0 4 18 -2
~zkor 11 2
~zlic 1 2 7 4 14 -3 17 -2 18 5
~zten 1 -9 15 2 18 7
~ztes 14 8 18 -3
~zufa 7 -2 9 2 18 3
~zug> 4 -2 5 3 9 -2 10 -2 12 16 14 -3 15 -3
~zuge 5 6 6 -2 7 -3 9 7 14 -5
~zum> 6 2 14 -3 18 6
~zund 0 -2 9 -2 11 18 13 9 14 -2 16 -2 18 -12
~zung 9 -2 10 -2 11 17 14 -4 18 -2
~zur> 7 2 9 -2 14 -2 18 6
~zuru 6 -3 16 5
~zusa 4 3 13 3 14 -4 18 10
~zust 0 2 4 -2 7 2 10 2 14 3
~zwei 5 7 7 -5 10 3 14 2 16 2 18 -6
~zwis 5 7 7 2 9 -2 16 -7 18 8
~zzin 9 -2 12 -2 16 -3 17 16
~абер 7 2 9 -3 18 2
~абки 9 4 18 -2
~абув 3 8 5 -5 12 -5 18 9
~абус 1 2 5 2 8 -2 11 -2 12 4
~абут 14 -2 16 8 18 -3
~ава> 7 -8 9 12
~аваж 2 -2 6 -4 10 8 14 7 18 -4
~авал 1 2 5 -3 6 14 10 -6 12 2 14 -5 16 -2 18 4
~авар 6 -3 7 4 9 7 11 -2 14 4 16 -2 18 -5
~авес 5 2 12 -2 18 5
~авжд 7 2 9 -3 18 2
~авил 10 2 17 4 18 4
~авка 5 -4 14 9 17 2 18 -3
~авму 14 2 16 -6 18 7
~ався 4 13 9 2 10 -2 12 3 14 -5 15 4 16 -3 18 -9
~авто 4 -3 5 -2 6 3 10 2 13 -3 14 -2 15 2 18 8
~автр 8 -2 14 -2 16 5 18 3
~агат 7 -2 9 -3 10 -2 11 -3 14 9 16 3 17 -2
~агин 2 2 18 5
~агою 4 2 18 2
~агує 18 3
~адат 6 3 7 -3 9 -4 14 6 18 4
~адаю 6 5 14 4 16 -4 18 -2
~адає 5 -2 6 7 7 -2 10 8 12 4 14 -6 18 -5
~аде> 6 9 18 -4
~адит 6 -2 10 4 14 -2 16 -8 18 9
~адні 14 6 18 2
~аду> 6 4 14 -4
~адут 7 -5 9 17 11 -3 18 -5
~ажаю 6 -4 14 8 16 2 18 -3
~ажки 18 5
~аза> 7 4 9 -3
~азд> 8 6 14 -3 18 2
~азда 7 2 18 3
~азов 0 3 1 2 11 2 16 -3
~азом 0 2 1 -2 18 2
~азон 3 -10 6 -6 10 4 14 9 17 -3 18 10
~азу> 0 2 9 4 13 -2 18 -3
~азці 18 4
~азі> 16 4 18 -3
~азів 18 3
~аида 10 4 14 -4 16 -4 18 8
~аион 10 3 14 -2 17 4 18 2
~аист 7 -2 8 -2 9 2 14 -2 16 3 18 4
~аиті 14 6 18 2
~акли 3 -5 15 -2 17 2 18 5
~аков 4 14 7 4 9 3 14 -2 18 -10
~акон 5 2 6 -11 12 -3 16 11 17 -2 18 9
~акри 6 -3 14 2 18 4
~акт> 7 -8 9 9 14 2
~ала> 1 -2 3 -2 4 7 14 -6 16 3 18 10
~алас 10 3 13 6 14 -5
~алат 17 2 18 4
~алах 2 3
~але> 2 -3 9 2 11 2 16 2
~алег 7 2 18 3
~ален 9 3 10 -2 11 8 12 3 16 -3 18 -6
~али> 2 -2 3 8 5 -2 6 -2 7 -7 8 6 9 -3 10 -2 11 -2 12 -2 14 -2 15 4 16 16 17 -3 18 -3
~алив 1 -3 2 3 16 3 18 -2
~алил 6 2
~алис 0 -6 1 2 8 5 14 -3 16 -4 18 10
~алит 6 12 7 -5 9 6 14 -2 16 -2 18 -2
~алка 2 7 13 -3 16 7 18 -5
~алко 1 2 4 11 9 -3 13 -2 16 2 18 -2
~ало> 1 2 5 -5 6 2 7 9 9 -6 10 -3 12 12 14 -5 16 -3 18 5
~алос 7 -3 9 -3 14 3 16 2 18 8
~альн 2 12 9 -2 13 2 14 5 16 -2 18 -9
~альт 14 7 18 -2
~алюв 5 -2 6 -2 12 8 14 -5 16 22 18 -12
~алюж 7 -2 9 3
~алі> 0 -3 2 -3 7 -2 9 4 14 -4 16 2 18 12
~аліз 6 10 7 3 9 5 10 -2 14 -4 16 -5 17 5 18 -5
~ама> 6 -11 16 11
~амав 9 3 12 3 14 -4 15 5 18 -3
~амал 8 9 10 2 13 5 14 -9 16 -2 18 -2
~аман 5 -4 14 13 16 -2 18 -2
~аме> 14 -2 17 -2 18 13
~амер 6 -2 13 4 15 4 18 -3
~ами> 3 -4 5 10 7 15 9 -4 10 -2 12 6 14 -6 15 -2 18 -6
~амик 8 7 14 -4
~амкн 5 3 8 4 14 -2 18 -2
~амо> 6 4 18 3
~амок 5 2 8 6 9 -2 14 -4 15 8 16 -2 18 -2
~ампа 10 14 12 -4 18 -3
~ампо 10 9 18 -4
~амін 9 2 10 2 12 3 14 2 16 -3 18 -4
~ана> 5 -4 7 -3 9 5 14 26 15 -2 16 -3 18 -12
~анал 7 3 9 6 16 -5
~анг> 0 2 7 3 9 -3
~анду 4 -3 15 2 18 2
~анку 3 -4 14 -2 17 15 18 -4
~ання 1 -3 6 -3 7 -2 9 8 14 -3 16 3 18 2
~анні 5 3 7 -3 8 -2 9 6 10 3 14 5 18 -5
~ано> 0 18 10 -2 11 -8 13 5 14 4 15 -2 16 -2 18 -7
~анов 0 -2 4 -3 14 4 15 2 16 -3 18 7
~анує 5 2 12 -2 18 3
~анці 3 -2 9 -2 10 -2 11 2 14 -2 18 13
~анчи 10 4 14 -4 16 -4 18 8
~ані> 4 -4 6 3 7 -2 8 3 13 2 18 6
~анія 13 2 18 3
~апад 5 -2 10 10 12 5 18 -6
~апал 2 -3 3 2 11 8 12 -2 13 3 18 -2
~апах 9 4 13 -2 14 -3 16 9 18 -3
~апає 18 -2
~апис 14 6 18 2
~апто 7 -2 14 5 18 2
~апіз 18 4
~ара> 14 2
~араз 8 6 14 -3 18 2
~арах 9 -6 18 6
~арб> 18 4
~арба 14 4
~арбу 8 -2 14 21 18 -8
~арея 11 6 17 -2 18 -2
~ареі 11 4
~ари> 5 3 18 4
~ариф 14 3
~арка 13 9 18 -4
~арко 4 -4 6 3 14 -2 17 2 18 7
~арод 5 2 12 -2 18 2
~аром 14 8 18 -3
~арти 0 5 7 -3 8 9 9 4 10 -2 14 -6 17 2
~аряч 9 7 11 15 13 -2 14 -2 16 -2 18 -5
~арі> 7 4 14 -7 16 3 18 4
~аріи 6 -3 9 2 14 5 16 -2
~асад 6 -7 14 4 16 12 18 -4
~асил 3 -5 15 -2 17 2 18 5
~аска 9 2 10 2 11 -2 14 3 16 3
~асну 18 5
~асти 0 2 6 -4 7 -5 9 10 14 2
~астр 5 9 18 -6
~астя 5 3 12 -3 14 -2 18 7
~асуд 3 -5 15 -2 17 2 18 5
~асфа 14 7 18 -2
~ась> 1 2 5 2 6 2 8 -3 9 7 10 2 13 4 15 -2 16 -2 18 -7
~ася> 6 -2 7 2 9 -3 13 -2 14 4 18 7
~ата> 6 3 7 -3 13 2 18 4
~атал 17 2 18 4
~атар 1 -2 11 9 15 3 17 -2 18 -3
~ати> 1 3 4 -2 5 -2 8 -3 9 5 10 -2 11 -2 14 7 15 -2 16 -2
~атис 1 -2 5 4 8 -2 9 -2 14 3 16 -6 18 9
~атки 16 2
~ато> 7 -2 9 -3 10 -2 11 -3 14 9 16 3 17 -2
~аток 6 2
~атол 18 3
~ату> 9 3 18 -3
~атур 6 5 14 -4
~атчи 1 -2 10 2 15 3
~ать> 11 -3 14 3 17 7
~атьк 4 2 8 3 14 -2
~аті> 7 10 9 -2 14 -3
~афки 1 2
~афом 3 -3 18 7
~ахил 6 4 14 -2
~ахло 5 15 14 -2 18 -6
~аход 16 -4 18 7
~аху> 6 14 9 -2 14 -6 16 2
~ахув 9 -6 18 6
~ахун 0 -2 9 -4 10 2 11 6 14 -2 18 2
~ацює 7 -2 10 3 12 4 13 3 14 -3 18 -3
~ація 9 2 16 -3 17 6 18 3
~аціі 1 -14 7 2 9 2 16 -2 18 13
~ачил 11 3 18 2
~ачин 8 -2 14 10 15 -2 17 -2 18 2
~ачує 2 -2 9 -2 14 2 18 3
~аше> 18 4
~ашен 9 -3 10 2 14 -2 18 5
~ашин 2 11 9 -4 10 -2 13 2 14 -2 15 -2 16 -2 17 5
~ашно 10 2
~ашом 14 3
~ащал 0 -7 8 6 14 -3 18 8
~аюся 3 2 10 -2 18 6
~ают> 9 4 14 3 16 -3
~ають 1 -2 2 -2 7 2 8 -2 9 -2 11 -2 12 -3 13 -2 14 6 15 6 17 25 18 -19
~аяву 0 3 3 -2 14 -3 18 5
~аємо 7 26 9 -3 14 -4 16 -3 18 -7
~аєть 0 5 2 3 4 6 6 7 7 3 8 2 9 -4 10 6 14 -6 16 -3 17 -2 18 -14
~аіна 18 4
~бабу 1 2 5 2 8 -2 11 -2 12 4
~бага 7 -2 9 -3 10 -2 11 -3 14 9 16 3 17 -2
~балк 1 2 4 11 9 -3 13 -2 16 2 18 -2
~бало 14 -3 16 2 18 3
~бата 1 -2 11 9 15 3 17 -2 18 -3
~бать 4 2
~бачи 16 2 18 2
~без> 8 3 9 8 14 -2
~безп 9 3 18 -2
~беру 7 2 9 -3 18 2
~бето 14 5 18 2
~бив> 3 -14 10 4 15 5 16 2 17 -5 18 13
~били 2 8 3 7 8 3 10 -2 14 -3 16 -3 17 -2 18 -3
~бира 7 9 14 -2 16 2 18 -4
~бита 9 3 14 4 16 -3 18 -2
~бите 8 -3 16 5
~бити 0 -2 3 3 11 6 14 2 17 -2 18 -3
~бкии 9 4 18 -2
~блен 6 -3 12 5 14 -2 18 6
~блуп 14 2
~блі> 0 -7 9 -2 14 -2 16 -2 17 18 18 4
~бна> 4 3 14 2 16 -2 18 2
~боку 1 3 10 -2 14 -3 16 4 18 6
~борг 3 -3 11 2 18 6
~бори 7 3 9 -2 18 8
~боту 18 4
~боял 7 2 9 -3 18 2
~брат 5 4 6 6 8 -2 16 -4
~бращ 0 -7 8 6 14 -3 18 8
~брии 2 3
~брог 0 2 10 2 13 -2 14 -2 16 -2 18 7
~бруд 7 -4 12 3 16 4
~брыи 14 -2 15 3 18 2
~бріз 6 -3 14 4 16 4 18 -2
~бува 3 8 7 3 8 -2 14 10 16 -2 17 -2 18 -9
~буде 0 -3 9 4 10 3 14 -2 16 5
~буди 6 2 7 -3 9 4 11 -3 18 4
~буду 0 2 3 -3 4 2 9 -2 14 -2 17 -3 18 11
~будь 9 3 10 2 11 -2 14 -4 16 3 18 4
~була 14 -2 18 8
~було 14 3 18 2
~буру 6 3
~бус> 18 4
~буся 1 2 5 2 8 -2 11 -2 12 4
~буть 14 -2 16 8 18 -3
~бють 3 4 17 -2
~бігт 6 6 8 -3 18 3
~біжи 7 2
~біль 3 -2 4 5 14 -2 18 3
~біля 0 4 5 -3 6 -2 8 -2 10 7 11 -3 12 -6 14 6 16 -2 18 4
~білі 5 -2 6 3 9 2 14 -3 15 2 18 3
~біця 16 2
~вав> 5 -2 12 10 18 -8
~ваго 4 2 18 2
~важа 2 -2 6 -4 10 8 14 7 18 -4
~важк 0 3 9 2 10 14 14 -6 16 -2
~вал> 5 -2 14 13 18 -5
~вали 3 7 5 -2 6 11 9 -6 10 -2 11 -2 14 -9 15 -2 16 18 17 -3 18 -5
~вало 1 2 5 -3 7 11 9 -6 10 -5 12 2 14 -3 18 6
~валі 0 -3 2 -3 7 -2 14 -4 16 2 18 15
~ванн 5 3 7 2 8 -2 9 4 10 3 14 4 16 -2 18 -5
~вані 4 -4 6 3 8 5 14 -5 18 4
~варт 0 5 7 -3 8 9 9 4 10 -2 14 -6 17 2
~варі 6 -3 7 4 9 3 14 4 16 -2 18 -3
~вас> 3 2 10 -2 18 6
~вати 7 -6 8 -3 9 9 14 20 16 -6 17 -2 18 -5
~вач> 7 2 9 3 14 -2
~ваше 18 4
~ваю> 18 7
~вают 5 2 7 6 9 -3 12 -3 14 4 16 -3 17 18 18 -12
~ває> 9 7 10 8 14 -3 15 2 18 -7
~ваєм 18 4
~ваєт 0 2 7 7 9 -3 13 -2
~ввім 11 6
~вго> 0 2 5 -2 7 -2 12 3 14 -5 18 11
~вдом 1 -2 8 2 9 -2 10 2 14 -4 17 2 18 8
~вдяч 7 2 18 3
~вели 6 3 7 -2 14 -4 18 5
~вемо 15 2 18 2
~вере 1 15 5 -2 8 -3 14 -4 18 2
~верн 6 -3 16 2 18 6
~верс 1 11 6 7 9 -2 10 2 14 -3 16 -5
~верт 1 2 3 2 7 2 9 -2 10 -2 14 -2 15 3 16 -4 18 7
~верх 5 15 9 -2 12 9 16 -2 17 14 18 -25
~веря 14 -3 15 19 18 -8
~вері 1 -2 5 5 8 8 9 -2 10 -2 12 -2 14 8 16 -2 18 -5
~весн 5 2 11 -2 16 2 18 2
~вест 18 3
~весь 7 -4 9 4 13 -2 17 11 18 -2
~вета 0 -7 8 6 14 -3 18 8
~вече 7 -2 9 2 10 4 18 -2
~вечо 17 5 18 -4
~вечі 14 -2 18 4
~вжди 7 2 9 -3 18 2
~вже> 5 8 7 5 11 7 14 -5 15 -2 16 -2 17 -2 18 -3
~вжит 16 -4 18 9
~виби 8 4 10 13 13 -3 14 -2 18 -5
~вибр 5 5 8 -2
~виве 1 -3 11 -3 16 11 18 -3
~видк 18 12
~вии> 10 2 17 4
~виит 5 3 12 -2 18 2
~вила 6 2 8 9 14 -7 18 6
~вили 14 3 18 5
~вило 10 3 14 -2 17 4 18 2
~вими 2 -2 10 15 18 -5
~вимк 9 3 12 6 14 -2 18 -3
~вимо 17 2 18 4
~вино 7 6 9 -5 18 4
~випа 4 26 6 -3 14 -7 18 -7
~вирі 1 -3 10 2 18 4
~виса 2 2 6 -5 16 6
~виси 5 14 6 -9 9 2 16 9 18 -10
~вита 11 2 14 4 16 -3 18 3
~вити 4 -3 14 7 16 -2 17 2
~витк 10 3 14 -2 17 4 18 2
~вихі 17 9 18 -2
~вка> 5 -4 7 -2 13 3 14 8
~вклю 14 17 18 -8
~влен 0 -2 9 2 16 -2 18 3
~вмик 10 3 11 2 13 2
~вмув 14 2 16 -6 18 7
~вно> 0 3 7 4 9 -2 14 -2
~вноч 17 8 18 -5
~вні> 8 -2 10 3 18 6
~вого 1 4 9 2
~вода 2 2 7 12 9 11 10 -2 14 -2 16 -2 18 -12
~води 2 8 9 10 10 -2 11 8 13 -7 18 -6
~водк 2 2 10 -2
~водо 7 -2 9 2 16 4
~воду 2 -3 4 -2 7 -6 9 16 10 3 11 -3 14 -3 16 3
~воді 1 9 7 3 9 -4
~вона 3 5 4 2 5 2 12 -2 14 -3 16 -2 17 -5 18 7
~вони 14 -2 15 5 16 2
~вору 5 -2 9 2 18 3
~ворі 3 -2 4 -3 5 -2 7 13 9 -2 10 4 11 -3 14 4 15 9 16 2 18 -13
~восе 2 2 3 3 6 -3
~воі> 6 -3 14 -3 15 6 16 2
~впал 4 2 6 2 14 -4 16 -2 18 5
~все> 1 19 9 -2 10 -4 14 -3 15 -2 16 -3 18 3
~вста 0 -2 9 2 14 4 15 3 18 2
~всьо 3 2 9 4 10 -2 11 -2 18 4
~вся> 1 -2 4 8 5 -2 6 2 7 -2 8 -2 9 -3 10 -2 11 -2 14 6 15 2 16 -4 17 -2 18 3
~всі> 2 -2 9 -2 11 2 14 2 18 2
~вто> 4 -4 16 2 18 5
~втоб 18 4
~втом 5 -2 6 3 9 2 10 3 13 -2 14 -3 18 3
~втра 8 -2 14 -2 16 5 18 3
~вуть 18 4
~вход 6 3 14 -5 18 6
~вхід 14 7 17 2 18 -4
~вчав 0 3 16 2
~вчал 6 2 14 -3 18 7
~вято 3 -2 6 8 8 3 14 -2 16 -2
~вівс 14 -2 16 -2 18 9
~від> 0 17 1 -3 2 10 4 -5 9 -3 10 -3 11 -6 12 -3 13 -7 14 -5 16 4 18 4
~віда 1 3 4 -3 7 -2 9 6 11 -3 14 -2 18 7
~відд 6 4 18 3
~відк 0 -3 5 2 12 -3 14 6 15 3 16 -2 18 3
~відн 9 2 14 5 18 -3
~відп 14 2 18 6
~відр 7 19 9 -2 14 -3 18 -8
~відт 18 3
~відч 0 2 8 -3 14 3 16 2
~відь 6 3 14 2
~віді 6 -2 16 2
~візо 14 -3 18 8
~віин 6 3 7 -3 13 2 18 4
~віис 7 2 9 -3 18 2
~вік> 18 3
~вікн 1 9 3 -2 4 8 14 -3 15 -2 16 -2
~вімк 0 -4 9 -2 11 5 14 -2 17 2 18 4
~він> 3 2 4 12 5 9 7 -2 9 -3 10 -2 12 -6 15 -2 16 -2 18 2
~вір> 8 3 9 -2 14 25 15 -2 18 -14
~віри 14 2 18 2
~вірк 0 2 9 3 13 -2 18 -2
~віта 3 -6 8 3 17 -3 18 9
~віте 5 3 18 3
~віти 5 -4 9 -3 12 7 16 -2 18 7
~вітл 1 4 5 3 9 -2 10 22 12 -4 14 -6 16 -2 18 -7
~гав> 18 3
~газ> 0 -4 2 -2 9 -2 11 4 13 2 14 2 16 -3 18 8
~газо 0 4 6 -4 13 -2 14 7 18 -2
~газу 0 3 13 -2
~гано 0 16 4 2 9 2 11 -8 13 6 18 -8
~гара 8 6 14 -3 18 2
~гаря 9 7 11 15 13 -2 14 -2 16 -2 18 -5
~гато 7 -2 9 -3 10 -2 11 -3 14 9 16 3 17 -2
~геро 18 4
~гим> 9 -2 12 2 14 -2 18 6
~гину 2 2 18 5
~глиб 18 4
~гнав 5 3 18 4
~гнув 7 -2 14 5 18 2
~гово 3 -5 4 2 9 10 11 -2 12 5 14 -2 15 -3 18 -2
~годи 5 26 7 2 9 -2 12 -8 14 -2 18 -7
~голо 0 3 6 10 14 -5 18 -2
~гори 1 4 5 2 7 4 9 -2 10 -3 13 6 14 -3 16 -2 17 3 18 -6
~горо 6 -8 14 17
~горщ 3 -5 9 2 16 2 17 -2 18 6
~горя 1 2 9 12 10 2 11 -3 18 -5
~горі 1 6 10 8 18 -5
~гою> 4 2 18 2
~грож 16 3 17 -2 18 6
~гріє 11 2
~гти> 6 5 8 -3 9 3
~гуде 12 4 13 5 18 -2
~гуля 9 2 11 3
~гує> 18 3
~гідь 7 2 18 3
~гілк 6 5 11 -3 14 -7 16 9
~даду 7 -5 9 17 11 -3 18 -5
~дала 1 3 4 -3 11 -3 16 2 18 3
~дале 7 2 18 3
~дало 1 3 5 -3 6 2 10 -6 12 3 18 8
~дами 7 4 9 -3 12 5
~дамо 6 4 18 3
~данч 10 4 14 -4 16 -4 18 8
~дата 6 3 7 -3 13 2 18 4
~дати 0 -2 6 3 7 -3 9 -4 13 2 14 4 18 6
~датч 1 -2 10 2 15 3
~дах> 3 2 7 3 9 -2 10 -2 14 6 16 12 17 -2 18 -9
~даху 6 14 9 -2 14 -6 16 2
~даю> 14 5 16 -2 18 8
~дают 5 -2 6 4 7 -3 9 3 14 14 18 -8
~дає> 5 -2 6 6 7 -2 9 2 10 7 12 3 14 -7 15 3 16 -2 18 -3
~двал 0 -5 2 -3 5 -2 7 -2 9 3 10 -2 14 5 15 -2 16 6 18 8
~двер 1 6 5 3 6 -2 7 -2 8 6 9 -3 10 -3 11 -2 12 -2 15 9 16 -2 17 3 18 -8
~двор 1 -4 5 -3 6 -2 7 14 10 3 11 -2 13 -2 14 4 15 11 16 5 17 -2 18 -16
~двів 14 -2 16 -2 18 9
~двір 8 3 11 -3 14 24 16 2 18 -16
~ддам 6 4 18 3
~деи> 2 2 5 2 7 -2 9 2 11 -2 18 5
~ден> 10 3
~день 7 -2 9 7 11 6 14 -5 16 -2 17 8 18 -11
~дере 10 3 11 -2 14 7 16 -12 18 6
~деся 15 2 18 2
~деть 6 3 7 -3 9 -2 12 5 13 2 14 -2 18 2
~дзво 9 -2 10 -2 11 -3 14 -2 15 4 18 7
~див> 3 -5 18 5
~диви 6 2 14 -3 18 7
~дила 5 2 12 -2 18 2
~диль 13 11 18 -2
~дим> 16 5
~диму 1 2 15 3
~дини 5 12 7 2 14 -2 18 -4
~динк 6 3 11 -3 18 4
~дино 7 -2 9 4
~дині 4 2 5 7 12 3 14 -2 18 -4
~дисп 9 7 11 -2 12 5 18 -3
~дити 0 4 4 2 6 -3 10 4 11 -3 12 3 14 -6 16 -2 18 4
~дить 2 12 7 -6 9 9 11 -2 12 -2 13 -8 14 -2 16 4 18 -3
~диха 0 2 1 8 4 3 9 2 16 -4 18 -4
~дка> 3 -2 10 -2 14 2 18 10
~дки> 1 2 14 2 16 -3 18 4
~дклю 0 -4 17 2 18 7
~дко> 14 2
~дкри 5 3 12 -3 15 4 18 -2
~длог 9 -4 14 4 16 4
~длоз 7 2 14 2
~днии 8 4 9 -3 10 2 11 2 13 -2 14 -2 18 4
~дних 8 -2 16 2
~дно> 11 3
~днов 9 2 14 5 18 -3
~днор 1 3 7 2 16 -4
~дня> 0 2 7 -3 8 -2 9 4 10 3 13 -2 14 -2 18 4
~дні> 8 2 9 -2 12 2 14 6 16 -4 17 8 18 -5
~дніи 0 2 3 -2 4 2 17 -2 18 4
~дніш 14 6 18 2
~доба 14 -3 16 2 18 3
~добр 0 2 2 2 8 -2 10 2 13 -2 14 -4 16 -2 18 7
~довг 0 2 5 -2 7 -2 12 3 14 -5 18 11
~дода 14 5 16 -2 18 8
~докл 14 6 18 2
~долю 6 3 7 -3 13 2 18 4
~дом> 6 4 11 2 14 -2 16 -2
~дома 1 -2 8 2 9 -2 14 -5 16 7 18 4
~доме 9 17 11 -2 18 -7
~домо 2 -4 15 13 18 -4
~донь 2 2 3 2 5 2 6 -2 12 -2 18 3
~допо 9 4 12 -2 13 -2 14 -4 16 3 18 4
~доро 9 -3 10 10 14 17 15 -2 16 -2 18 -11
~дорі 1 16 2 -2 6 -5 9 -4 10 4 16 11 18 -13
~досі 1 -3 9 2 12 4 16 -3 18 4
~дощ> 6 -2 7 17 14 -5 18 -3
~дпал 1 -3 6 -3 10 -2 13 3 14 5 16 3
~дпис 0 3 3 -2 14 -3 18 5
~дпов 18 5
~дриг 7 -2 14 5 18 2
~друг 9 -2 12 3 14 -2 18 5
~дста 10 3 14 -2 17 4 18 2
~дтод 18 3
~дуже 7 -5 11 2 14 -4 16 4 17 3 18 3
~дус> 4 -3 15 2 18 2
~дуть 0 14 7 -6 9 28 11 -10 14 -2 16 -2 18 -14
~дуют 0 2 3 -2 4 2 17 -2 18 4
~дчин 8 -3 14 3 16 2
~дяку 5 -2 8 4 13 -3 14 -7 15 -2 17 -2 18 16
~дять 6 4 9 2 10 -3 12 6 14 8 16 -3 18 -8
~дячн 7 2 18 3
~дів> 1 11 7 2 9 -3 11 2 13 -2 14 -3 16 -4 17 3
~діва 18 4
~дід> 18 3
~дізд 5 -3 8 7 10 -2 14 4 16 3
~діля 0 2 3 -2 4 2 17 -2 18 4
~діте 6 6 18 2
~діти 9 2 16 -5 17 3
~дітя 14 -3 16 2 18 3
~еагу 18 3
~еба> 8 -2 10 2 14 22 16 -10 18 -4
~еблі 0 -7 9 -2 14 -2 16 -2 17 18 18 4
~ева> 6 -2 10 4 14 -2 16 -8 18 9
~ево> 6 4 14 11 16 -12
~евір 0 2 9 4 13 -2
~егов 3 -5 15 -2 17 2 18 5
~егор 10 8 18 -3
~егід 7 2 18 3
~едзв 11 -3 18 7
~едив 15 2
~един 5 8 12 3 14 -2 18 -4
~едст 10 3 14 -2 17 4 18 2
~еду> 0 4 10 -2 16 -4 18 7
~едь> 6 12 11 2 14 -3 18 -4
~еділ 9 3 12 4 18 -3
~ежа> 1 12 18 -7
~ежив 18 4
~ежит 2 9 9 -2 10 -2 16 -2
~ежі> 1 -14 9 3 14 3 18 11
~езак 6 -11 14 -2 16 12 18 7
~езпе 9 3 18 -2
~екав 5 2 8 -2
~екри 7 3 9 -3
~ект> 10 3 14 -2 17 4 18 2
~ектр 9 -2 10 13 11 2 18 -7
~еку> 1 3 7 2 16 -4
~елек 9 -2 10 13 11 2 18 -7
~елеф 2 2 3 -2 4 3 13 2 14 -2 18 3
~елик 6 3 14 -5 18 5
~елич 7 -2 9 2
~ель> 2 7 8 5 10 7 12 3 14 -5 16 -7 18 -4
~елі> 6 -2 7 11 18 -4
~емає 0 2 1 3 5 -2 9 11 11 10 14 -3 15 -2 16 -2 18 -8
~емно 1 2 5 -3 6 2 10 -4 12 3 18 7
~емо> 9 -2 11 12 16 -2 17 2 18 -4
~емож 4 -2 5 -2 7 -4 9 8 16 2 18 3
~емон 6 -2 7 -2 9 4 10 -2 12 2 14 13 17 7 18 -10
~ена> 5 2 6 -5 14 8 18 -2
~ене> 1 -3 3 5 5 3 17 -2
~енес 4 -3 15 2 18 2
~ени> 2 2 3 3 6 -3
~ение 14 3 16 -3
~ении 4 2 12 5 14 -2 15 17 18 -13
~енно 9 -3 10 2 14 -2 18 5
~ення 6 -3 9 3 11 6 14 -2
~ено> 6 -3 11 2 12 5 14 -2 18 5
~енти 1 2 14 2 18 2
~ень> 7 -2 9 6 11 6 14 -4 16 -2 17 7 18 -6
~ені> 3 2 9 -2 10 -2 12 2 14 -2 16 5
~еодн 1 3 7 2 16 -4
~епер 0 -3 18 5
~епла 11 2
~епри 0 5 3 -2 4 -2 9 4 11 -2 14 -3 16 8 18 -3
~ерах 0 -2 11 7 18 -2
~ерди 12 -2 16 7
~ерев 0 2 9 4 10 2 11 -2 13 -2 14 7 16 -10 18 5
~ерег 3 -5 10 8 15 -2 18 2
~еред 0 2 5 4 6 -3 11 -3 14 -4 18 8
~ереж 9 4 14 -3 18 3
~ерез 4 -4 5 -2 6 4 7 2 8 -2 9 5 11 -2 18 5
~ереи 1 14 5 -2 8 -3 10 11 14 -8 17 -2
~ерек 7 3 9 -3
~ерен 4 -3 15 2 18 2
~ерер 0 -2 11 7 18 -2
~ерех 10 6 14 -2
~ери> 14 10 16 8 18 -9
~ермі 9 2 18 3
~ерне 2 -2 6 -3 9 -2 10 8 14 -2 18 4
~ероі 18 4
~ерсі 1 11 6 7 9 -2 10 2 14 -3 16 -5
~ерта 1 2 3 2 7 2 9 -2 10 -2 14 -2 15 3 16 -4 18 7
~еру> 15 3 18 2
~ерут 7 2 9 -3 18 2
~ерха 5 15 18 -9
~ерху 5 -2 7 2 9 -2 12 4 16 -2 17 18 18 -15
~ерце 17 2 18 4
~еры> 12 5 14 -3 15 3 16 -2 18 4
~ерях 14 -3 15 19 18 -8
~ері> 1 -2 5 5 7 -2 8 8 12 -2 14 8 16 -2 18 -5
~есла 4 -3 15 2 18 2
~есні 5 2 12 -2 18 2
~ести 18 3
~есь> 7 -4 9 7 13 -2 17 11 18 -4
~есят 15 2 18 2
~ета> 0 -7 8 6 14 -3 18 8
~етка 10 4
~етон 14 5 18 2
~етче 9 7 11 -2 12 5 18 -3
~етьо 10 3
~етьс 6 6 7 -2 13 2 14 -4 18 4
~етіи 9 10 11 -4 18 -4
~етім 9 -2 12 2 14 -2 18 6
~ефон 2 2 3 -2 4 3 13 2 14 -2 18 3
~ець> 6 6 8 -3 18 3
~ече> 2 2 7 3 9 3 10 -2 13 4 18 -3
~ечер 7 -2 9 2 10 4 18 -2
~ечор 17 5 18 -4
~ечір 14 -2 18 4
~ешка 0 2 3 -2 4 2 14 -3 18 10
~жава 7 -8 9 12
~жают 6 -4 14 8 16 2 18 -3
~жден 7 -2 9 17 11 9 14 -2 18 -13
~жди> 7 2 9 -3 18 2
~жежа 1 12 18 -7
~жежн 9 3 14 2 18 -2
~жежі 1 -14 14 5 18 12
~жеку 1 3 7 2 16 -4
~жен> 1 2 9 2 18 2
~жива 14 -2 18 11
~живе 15 2 18 2
~жити 16 -4 18 9
~жить 2 8 7 2 9 -2 10 -2 16 -3
~жким 18 5
~жко> 0 3 1 2 4 -3 9 2 10 12 11 -3 14 -5
~жку> 14 -3 16 13 18 -3
~жлив 4 -2 5 -2 7 -4 9 8 16 2 18 3
~жна> 4 -3 6 -5 8 3 14 3 18 3
~жніи 7 9 14 9 18 -8
~жоде 10 3
~жуть 5 2 9 5 12 -2 16 -6 18 5
~жуют 3 -3 11 2 18 6
~жує> 3 4 16 5 17 -2
~жінк 4 3
~жіть 5 2 9 2 10 2 11 -2 12 -2 14 -4 16 3 18 5
~забе 7 2 9 -3 18 2
~забу 5 -5 12 -6 18 15
~зава 2 -2 6 10 10 7 14 3 18 -7
~заве 9 -3 10 2 14 -3 18 6
~завж 7 2 9 -3 18 2
~завт 8 -2 14 -2 16 5 18 3
~заги 2 2 18 5
~зазд 7 2 18 3
~закл 3 -5 15 -2 17 2 18 5
~зако 5 2 6 -11 12 -3 16 11 17 -2 18 9
~закр 6 -3 14 2 18 4
~зали 2 2 7 -3 9 6
~зами 8 7 14 -4
~замк 5 3 8 4 14 -2 18 -2
~замо 5 2 8 7 9 -2 14 -4 15 9 18 -5
~замі 9 2 10 2 12 3 16 -3 18 -2
~запа 2 -3 5 -2 9 2 10 7 11 5 12 2 14 -4 16 6 18 -8
~запі 18 4
~засн 18 5
~заст 5 9 18 -6
~засу 3 -5 15 -2 17 2 18 5
~зати 6 -2 14 4 16 3 18 -2
~захл 5 15 14 -2 18 -6
~захо 16 -4 18 7
~заці 7 3 9 6 16 -5 17 5 18 -2
~зачи 8 -2 14 10 15 -2 17 -2 18 2
~заяв 0 3 3 -2 11 2 14 -3 18 5
~зає> 6 -2 13 4 14 10 18 -3
~збит 7 -5 8 -3 9 11 16 7 18 -6
~збор 7 3 9 -2 18 8
~звер 3 2 6 -3 7 4 9 -3 10 -2 14 -3 15 -2 16 -3 17 13
~звис 2 2 6 -5 16 4
~звит 10 3 14 -2 17 4 18 2
~звон 9 -2 10 -2 11 -3 14 -2 15 4 18 7
~здал 7 2 18 3
~здри 7 -2 14 5 18 2
~зду> 3 2 5 -4 9 -2 10 -2 14 7 16 -2 18 5
~зді> 7 -2 8 2 14 18 16 4 18 -15
~зетк 2 3 10 3
~зирн 7 -2 14 5 18 2
~зко> 14 -3 18 6
~злам 5 -4 9 2 12 2 13 4 14 4 15 3 16 -3 18 -4
~злив 7 -3 9 8 13 3 16 -4
~змож 0 3 7 -2 8 -2 10 -3 18 13
~змін 12 -3 14 -2 15 18 17 -2 18 -5
~зміш 7 2 9 2
~знаю 18 5
~знає 18 3
~знив 18 4
~знов 0 2 3 -2 14 -4 16 -2 17 -3 18 11
~зова 0 5 18 -3
~зови 14 2
~зово 1 3 7 2 9 2 11 2 13 -2 16 -3
~зом> 0 2 1 -2 18 2
~зпек 9 4 18 -2
~зпов 1 3 4 -3 7 -3 9 4 11 -3 16 2 18 2
~зроб 0 -2 6 -3 9 -2 11 5 12 4 14 -2 18 9
~зрос 3 3 14 2 17 -2 18 4
~зумі 18 4
~зупи 3 2 4 2 12 2 14 -2
~зці> 18 4
~зько 9 -2 14 -2 16 18 18 -8
~зібр 12 2 18 2
~зів> 18 3
~зірв 7 5 8 5 9 -5 14 -4
~ибир 16 3 18 -2
~ибок 18 4
~ибра 5 5 6 5 8 -2 16 -4 18 -2
~ивал 7 3 18 4
~иваю 5 2 7 2 8 -2 12 -3 14 3 18 6
~иває 7 3 9 7 10 8 14 -4 15 2 18 -8
~ивез 1 -3 11 -3 16 11 18 -3
~ивем 15 2 18 2
~ивил 6 2 14 -3 18 7
~иво> 4 -2 5 -2 7 -4 9 8 16 2 18 3
~ився 14 11 16 -2 18 -2
~ивут 18 4
~игну 7 -2 14 5 18 2
~идан 10 4 14 -4 16 -4 18 8
~иде> 1 2 2 2 3 2 6 -3 7 3
~идет 6 3 7 -3 13 2 18 4
~идка 18 11
~идко 14 2
~идор 1 21 2 -2 7 2 9 -4 10 6 14 -2 16 -3 18 -9
~ижде 7 -2 9 10 11 9 14 -2 18 -10
~ижку 10 2 18 3
~изу> 8 2 14 -4 18 4
~изьк 9 -2 14 -2 16 18 18 -8
~иико 7 2
~иити 5 3 12 -2 18 2
~иишо 10 7 18 -2
~ика> 1 -2 6 -2 9 15 10 3 11 -3 13 2 14 -6 16 -4 17 6 18 -5
~икав 3 -5 15 -2 17 2 18 5
~икач 10 10 18 -4
~икаю 2 -2 6 -2 10 8 13 -2 14 4
~икає 8 4 9 -2 10 13 11 2 13 4 14 -8 18 -4
~ики> 2 2 3 -5 7 2 9 -2 13 2 18 10
~икии 6 4 9 -4 10 2 14 -4 18 6
~икою 7 2
~ику> 2 3 14 -3 16 4
~ила> 5 2 9 -2 12 -2 14 9 16 -2
~илас 5 2 8 -3 9 7 14 3 18 2
~или> 0 -2 2 4 3 4 6 -3 7 -2 9 3 10 -3 12 -2 15 -2 17 -2 18 6
~илив 14 13 18 -6
~илил 6 -2 14 5
~илка 6 -2 13 4 14 2 16 -2 18 4
~ило> 10 2 14 -2 17 4
~ильн 0 -2 13 7 18 3
~ильс 3 -5 15 -2 17 2 18 5
~имат 1 -2 14 2 18 2
~имає 2 -2 6 10 8 6 9 -2 10 7 12 -6 13 8 14 -2 15 -2 16 -3 18 -7
~ими> 7 -5 9 12 14 -2 17 2 18 -6
~имик 2 -2 10 15 18 -5
~имкн 9 3 12 6 14 -2 18 -3
~имо> 5 8 9 3 11 -3 12 3 14 8 15 -2 16 -5 18 -9
~имов 17 2 18 4
~иму> 1 2 15 3
~ина> 0 5 2 -2 4 4 5 3 9 5 10 -2 13 8 14 -3 16 -3 18 -10
~ини> 2 10 5 9 6 -2 9 -3 10 -3 11 -2 13 -9 14 4 15 -2 16 -2 17 3
~инил 5 5 8 -3
~инит 7 -2 8 -2 9 2 14 -2 16 3 18 4
~инка 9 -2 12 2 14 -2 18 6
~инку 6 3 9 3 11 -3 18 2
~ино> 3 11 10 3 13 -2 17 -2 18 -7
~инок 7 -2 9 4
~ином 6 -3 14 6
~иною 7 6 9 -6
~инст 1 3 4 -3 11 -3 16 2 18 3
~ину> 3 7 5 14 6 3 7 -3 9 -2 10 -2 12 -7 13 2 16 -2 17 -6 18 -2
~инув 6 5 8 -3 9 -3 18 7
~инул 2 2 7 -6 9 12 14 -2 16 -2 18 3
~иньк 15 5 18 -2
~инят 14 -3 15 4 18 6
~иняю 5 -3 8 -2 16 2 18 8
~иняє 4 2 9 -2 14 14 16 -2 18 -10
~ині> 4 2 5 7 6 -4 12 3 14 3 18 -4
~иого 1 -3 7 2 9 -3 12 2 16 3 18 2
~иону 10 3 14 -2 17 4 18 2
~ипал 4 11 7 -10 9 2 14 5 18 -2
~ипар 4 -4 6 3 14 -2 16 2 18 4
~ипит 0 7 12 2 14 2 18 -3
~ипля 14 8 17 -2
~ири> 7 -7 8 -2 9 8 17 2
~ирну 7 -2 14 5 18 2
~иро> 8 6 14 -3 18 2
~иру> 0 15 8 12 9 -2 11 -7 14 -6 18 -6
~ирі> 0 -6 7 3 11 5 17 2 18 5
~иріш 1 -3 10 2 18 4
~исал 0 3 14 -3 18 5
~исан 14 6 18 2
~исаю 6 -3 16 6
~исит 6 -9 9 3 16 11 18 -2
~иск> 7 -2 9 4
~испе 9 7 11 -2 12 5 18 -3
~истр 7 -2 8 -2 9 2 14 -2 16 3 18 4
~истя 1 -3 9 2 11 -3 16 10 18 -3
~ись> 0 -6 5 3 6 11 8 3 9 -2 14 -7 18 6
~иськ 7 2 9 -3 18 2
~ися> 5 9 6 -4 9 2 10 -2 14 4 16 -8 18 6
~ита> 2 -3 6 2 9 2 14 3 16 -3 18 -2
~итал 10 2 18 3
~итан 1 -2 9 2 14 2 18 3
~ите> 3 -2 4 2 8 -3 9 2 11 -2 12 4 14 7 16 3 18 -6
~ити> 0 2 6 -3 10 6 14 4 16 -5 18 3
~итии 14 2
~итин 0 5 1 2 4 2 5 2 11 -3 14 -5
~итка 6 -5 10 -2 14 16 18 -3
~итку 10 3 14 -2 17 4 18 2
~итов 2 3
~иток 14 3
~иття 7 -5 9 6 14 2
~ить> 2 8 6 -2 7 -2 10 -4 12 -2 13 -2 14 3 15 5 16 2 17 -2 18 -8
~итьс 0 2 5 -3 7 -5 9 6 12 6 13 8 18 -5
~иті> 10 -3 13 2 14 5
~ифон 9 4
~ихат 0 3 1 9 4 -2 9 2 16 -3 18 -3
~ихід 17 9 18 -2
~ичез 7 -2 9 2
~ичит 3 4 4 3 5 5 9 -2 12 -2 18 -2
~ишла 18 4
~ишов 10 7 18 -2
~ишут 2 2 18 5
~ищі> 1 6 7 6 9 -2 10 -6 14 -3
~кав> 3 -5 5 2 8 -2 15 -2 18 6
~каза 14 2 16 -3 18 5
~казц 18 4
~кала 9 13 14 -2 16 -2 17 2 18 -5
~калю 7 -2 9 3
~ками 9 -2 12 4 14 -2 18 6
~кана 7 3 9 6 16 -5
~канц 0 2 3 -2 4 2 14 -3 18 10
~капа 18 -2
~карб 18 4
~кат> 18 4
~кату 6 5 14 -4
~кач> 10 10 18 -4
~кают 2 -2 5 -2 6 -3 10 3 14 -7 17 21
~кає> 5 5 7 -3 9 7 13 -2 14 -2 18 -4
~каєт 8 4 10 12 11 2 13 4 14 -8 18 -4
~квар 0 5 7 -3 8 9 9 4 10 -2 14 -6 17 2
~квит 11 2 14 4 16 -3 18 3
~квіт 3 -5 17 -3 18 14
~кии> 6 3 9 4 11 -2 14 -2 18 2
~ким> 18 4
~кину 6 5 8 -3 9 -3 18 7
~клад 14 9 16 -2 18 2
~клик 3 -5 12 7 15 -2 18 2
~кло> 6 8 8 -3 16 5 18 -4
~ключ 0 -4 8 2 9 5 10 -2 11 -2 14 10 15 8 16 -2 18 -9
~кна> 1 11 4 9 14 -3 18 -6
~кнен 5 2 12 6 18 -4
~книж 10 2 18 3
~кно> 18 7
~кноп 5 -2 12 9 16 -4 18 -2
~кнут 0 -4 8 3 9 -2 11 5 14 -3 17 2 18 4
~кова 4 -4 6 3 14 -2 16 2 18 4
~кови 7 5 9 3 18 -4
~коже 1 2 9 2 18 2
~коли 0 -3 2 5 3 2 6 -2 7 -6 9 11 10 2 13 -4 15 -2 16 -3 18 5
~коло 0 9 4 -5 7 -2 9 4 11 -4
~ком> 1 2 3 -3 12 5 16 -2 17 5 18 -3
~комп 13 2 18 3
~кон> 4 -3 5 2 6 14 12 -2 14 -2
~кона 4 17 6 -14 14 -3 16 7 18 -3
~конн 6 -9 14 -2 16 11 18 7
~коня 18 3
~коні 1 3 5 2 6 -2 9 -3 14 5 16 -2 18 5
~кори 1 21 2 -2 7 2 9 -4 10 6 14 -2 16 -3 18 -9
~коте 11 14 12 -2 18 -5
~кою> 5 3 7 2 12 -3
~кран 9 8 18 -2
~краі 18 4
~крив 5 2 7 2 12 -3 14 3 15 3 18 -2
~криз 18 4
~крил 6 -3 16 2 18 6
~крин 15 5 18 -2
~крип 12 2 14 10 17 -2 18 -2
~крит 2 9 7 2 9 -2 15 -8
~крич 3 4 4 3 5 4 9 -3 12 -2 14 -2 17 8 18 -5
~кров 4 5
~кріз 3 3 14 2 17 -2 18 4
~ктри 10 12 18 -6
~ктро 10 3 11 2 18 -2
~куль 18 3
~кухн 0 2 6 -2 7 3 18 3
~кущі 1 2 6 -2 10 4 14 -2 16 -7 18 8
~кую> 5 -2 8 4 13 -3 14 -7 15 -2 17 -2 18 16
~ків> 9 -2 14 14 16 -2 18 -5
~кіль 14 3
~кімн 7 9 8 -4 9 -2 14 4
~кіос 14 -2 18 8
~кіро 2 4 10 -3 13 2 18 3
~лабк 9 4 18 -2
~лад> 14 3
~ладн 14 6 18 2
~лама 3 2 5 -4 6 -8 8 6 12 3 13 3 15 2 16 6 17 -2 18 -5
~ламп 10 21 12 -4 14 -2 18 -6
~лан> 1 -14 14 10 18 10
~ланг 0 2 7 3 9 -3
~лану 5 2 12 -2 14 9 18 -2
~ласк 9 3 10 3 11 -2 14 -4 16 3 18 4
~лась 1 2 5 2 6 2 8 -3 9 7 10 2 13 4 15 -2 16 -2 18 -7
~лася 6 -2 7 2 9 -3 13 -2 14 4 18 7
~лата 17 2 18 4
~лати 7 -2 9 6 16 2 18 -2
~лачу 2 -2 9 -2 14 2 18 3
~лдат 6 3 7 -3 13 2 18 4
~легі 7 2 18 3
~ледь 6 12 11 2 14 -3 18 -4
~лежи 2 9 9 -2 10 -2 16 -2
~лект 9 -2 10 13 11 2 18 -7
~лем> 5 3 18 4
~лени 14 3 16 -2
~ленн 11 8 18 -2
~лено 6 -3 10 -2 12 5 14 -2 18 5
~лені 12 4 16 -3
~лефо 2 2 3 -2 4 3 13 2 14 -2 18 3
~либо 18 4
~лива 2 3 7 3 9 -5 13 3
~ливо 4 -2 5 -2 7 -4 9 10 18 2
~ливс 14 13 18 -6
~ливу 9 6 18 3
~лизь 9 -2 14 -2 16 18 18 -8
~лика 3 -5 15 -2 18 5
~лики 6 3 9 -2 10 2 14 -4 18 5
~лила 14 5
~лими 17 2
~лист 1 -3 6 12 9 2 11 -3 14 -3 16 7 18 -6
~лись 0 -7 8 5 14 -4 18 10
~лися 1 2 5 11 14 -2 16 -4
~лита 2 -3 6 2 13 2
~лити 0 6 6 11 16 -2 18 -6
~литк 6 -5 14 17 18 -3
~лито 11 3 13 -2 16 16 18 -9
~литт 7 -5 9 6 14 2
~литі 1 2 10 -2 13 2
~личе 4 3 7 -2
~лка> 2 6 9 -2 12 3 14 2 16 3 18 -2
~лки> 6 2 11 -3 14 -8 16 15 18 -3
~лкон 1 2 4 11 9 -3 13 -2 16 2 18 -2
~ллєт 9 2
~лова 0 3 17 2 18 4
~лові 6 10 14 -2 18 -3
~лога 7 3 9 -3 14 3 18 2
~логу 7 -3 16 5
~лоди 13 11 18 -2
~лодн 9 3 11 2 13 -2 14 -2 18 2
~лозі 7 2 14 2
~лок> 4 14 9 3 14 -2 15 3 18 -10
~лонк 0 9 4 -5 7 -2 9 4 11 -4
~лопе 6 6 8 -3 18 3
~лопн 5 15 7 2 9 -3 14 -2 18 -6
~лося 7 -3 9 -3 14 3 18 8
~луги 2 -2 9 -2 14 2 18 3
~лупи 14 2
~льга 18 3
~льки 6 3
~лько 9 8 14 2 18 -4
~льни 0 -2 3 -2 13 8 18 5
~льно 2 12 4 2 7 -2 12 2 13 -9 14 6 18 -6
~льні 13 10 18 -4
~льст 3 -5 15 -2 17 2 18 5
~льт> 14 3
~люва 5 -2 12 8 14 -6 16 22 18 -12
~люде 2 2 5 2 7 -2 9 2 11 -2 18 5
~люди 3 4 4 2 6 2 9 -2 10 -2 12 6 14 3 16 2 18 -10
~люжа 7 -2 9 3
~лючи 0 -4 9 6 11 -2 14 12 16 -2 18 -4
~лянц 0 2 3 -2 4 2 17 -2 18 4
~лять 0 -2 1 26 8 -2 9 -2 10 -2 14 3 15 -2 16 -2 18 -10
~ляєм 1 2 9 2 18 2
~лєть 9 2
~ліза 6 10 7 3 9 5 10 -2 14 -4 16 -5 17 5 18 -5
~літн 14 3
~ліфт 2 -2 5 17 9 -3 11 -2 12 20 14 -5 15 -2 16 -3 17 -2 18 -12
~ліхт 10 9 18 -3
~лічи 0 -2 14 3 18 6
~мабу 14 -2 16 8 18 -3
~мавс 9 3 12 3 14 -4 15 5 18 -3
~маид 10 4 14 -4 16 -4 18 8
~маис 7 -2 8 -2 9 2 14 -2 16 3 18 4
~мали 5 10 8 9 14 -6 18 -4
~мама 5 2
~мана 5 -4 14 14 16 -3 18 -2
~мані 6 3 7 -3 13 2 18 4
~мари 5 3 18 4
~мати 1 -2 7 2 9 -3 14 3 18 4
~матк 16 2
~мато 18 3
~маши 2 11 9 -4 10 -2 13 2 14 -2 15 -2 16 -2 17 5
~має> 1 2 5 -2 6 -2 8 4 9 10 10 4 11 8 12 -5 13 5 14 -4 15 -3 16 -3 17 -3 18 -9
~маєт 6 12 12 2 14 -3 18 -6
~мебл 0 -7 9 -2 14 -2 16 -2 17 18 18 4
~мене 3 6 5 3 18 -3
~мені 3 2 10 -2 11 2 18 6
~мерд 12 -2 16 7
~мерз 6 -3 9 -2 11 13 13 3 14 8 16 -2 18 -9
~меры 12 5 14 -3 15 3 16 -2 18 4
~мешк 0 2 3 -2 4 2 14 -3 18 10
~мива 7 -2 9 15 18 -5
~миик 7 6 9 -4 13 4
~мика 2 -2 8 4 9 -3 10 26 14 -8 15 -2 16 -2 18 -7
~мину 7 -5 9 13 18 -2
~мить 1 2 11 7 17 -3 18 -3
~мкне 5 2 12 6 18 -4
~мкну 0 -4 8 3 11 5 14 -4 17 2 18 3
~мнат 7 9 8 -4 9 -2 14 4
~мно> 1 2 5 -3 6 2 10 -4 12 3 18 7
~мобі 3 -2 4 2 5 -2 6 3 14 -4 16 -2 18 5
~мови 17 2 18 4
~мову 6 3 14 2
~мовч 0 2 9 -2 14 -3 18 7
~мога 16 2 18 2
~мого 3 -4 5 -2 12 5 17 6 18 -3
~могу 4 3 7 2 9 -3 18 2
~може 5 3 6 10 8 -2 12 3 14 -6
~можл 4 -2 5 -2 7 -4 9 8 16 2 18 3
~можн 4 -3 6 -5 8 3 9 7 14 6 18 -2
~можу 0 4 5 3 8 -2 9 -2 10 -3 12 -2 16 -5 18 13
~можі 5 2 9 2 10 2 11 -2 12 -2 14 -4 16 3 18 5
~мок> 5 2 8 7 9 -2 14 -4 15 9 18 -5
~мока 18 4
~мом> 2 2
~монт 6 -2 7 -2 9 4 10 -2 12 2 14 13 17 7 18 -10
~море 11 3 18 3
~моро 0 2 2 3 6 -2 10 -3 13 6 14 -2 18 2
~морі 0 -2 4 -2 7 8 9 -4 16 9 18 -3
~мося 11 3 13 -2 18 4
~мофо 2 -4 15 13 18 -4
~моя> 14 2 16 -2 18 5
~моє> 6 -3 16 2 17 2 18 5
~мпа> 10 14 12 -4 18 -3
~мпан 13 2 18 3
~мпоч 10 9 18 -4
~мува 14 2 16 -6 18 7
~муси 1 -2 14 2 18 2
~міг> 17 2 18 4
~між> 5 20 9 -3 12 2 14 -2 18 -7
~міни 5 2 10 2 16 -3
~мінн 14 4 16 -2 18 2
~міно 9 2 18 3
~міст 10 2 14 -2 17 4 18 2
~міся 2 -2 7 -2 9 9
~міти 9 8
~мітт 1 8 4 -2 9 -2 16 12 18 -7
~міхн 0 3 16 2
~мішу 7 2 9 2
~нав> 5 3 18 4
~наве 5 2 12 -2 18 2
~над> 5 2 6 5 9 5 14 -3 15 -2
~нада 6 3 7 -3 9 -4 14 6 18 4
~налі 7 3 9 6 16 -5 17 5 18 -2
~нам> 0 15 3 -3 7 -4 8 3 9 6 11 -7 14 -4
~напи 14 6 18 2
~нара 9 -6 18 6
~наро 5 2 12 -2 18 2
~нас> 5 8 7 3 8 -2 9 5 10 -2 13 -2 14 -2 16 -2 18 -4
~наси 3 -5 15 -2 17 2 18 5
~наті 7 10 9 -2 14 -3
~нах> 17 2 18 -2
~нахи 6 4 14 -2
~нашо 14 3
~наю> 18 5
~нає> 18 3
~ндус 4 -3 15 2 18 2
~неді 9 3 12 4 18 -3
~неза 6 -11 14 -2 16 12 18 7
~нема 0 2 1 3 5 -2 9 11 11 10 14 -3 15 -2 16 -2 18 -8
~немо 4 -2 5 -2 7 -4 9 6 11 12 16 2 18 -3
~нена 5 2 18 -2
~ненн 6 -3 16 2 18 6
~нень 18 5
~нені 16 10 18 -5
~неод 1 3 7 2 16 -4
~непр 0 5 3 -2 4 -2 9 4 11 -2 14 -3 16 8 18 -3
~несл 4 -3 15 2 18 2
~нет> 0 -6 2 -2 8 5 9 10 10 8 11 -3 12 4 14 -4 15 -2 16 -3
~неі> 5 3 12 -3 14 -2 18 7
~нив> 18 4
~нивс 18 4
~ние> 14 3 16 -3
~нижк 10 2 18 3
~нии> 0 -2 4 2 5 -2 12 3 14 -2 15 10 16 3 17 -2 18 -8
~ник> 0 -2 2 -4 9 -4 10 3 13 7 15 13 16 -3 18 -5
~ника 9 2 11 -3 16 4
~нила 5 4 8 -2
~нити 8 -2 9 3 11 -2 14 -2 16 2 18 3
~нить 10 2 14 2 15 6 16 -3 18 -3
~них> 6 -3 8 -2 16 4
~ния> 9 8 14 2 16 -3 18 -3
~нка> 4 2 7 -4 9 6 11 -2
~нкам 9 -2 12 2 14 -2 18 6
~нки> 0 9 3 2 4 -6 11 -2
~нку> 3 -2 6 3 7 -2 9 3 11 -3 14 -2 17 9
~нно> 9 -4 10 2 12 -2 14 -3 18 12
~нну> 14 -4 18 6
~ння> 1 -2 6 -2 7 -2 9 6 10 2 11 5 15 -2 17 -2
~нням 9 3 14 -2 18 2
~нні> 7 -3 9 4 14 10 16 -4 18 -3
~нніи 5 3 8 -2 9 2 10 3 14 5 18 -5
~нови 0 -2 4 -3 14 12 18 2
~новл 0 -3 9 2 14 3 16 -2 18 3
~новн 8 -2 10 2 14 -2 18 9
~ново 9 2 18 3
~нову 0 2 3 -2 9 3 14 -4 16 -2 17 -3 18 9
~ного 12 2 14 15 18 -8
~нок> 0 -2 7 -2 9 4 11 4 14 -2 15 4 18 -2
~ному 6 9 9 -2 14 4 18 -6
~нопк 5 -2 12 9 16 -4 18 -2
~нора 1 3 7 2 16 -4
~ночі 14 -5 17 22 18 -6
~ною> 4 3 5 2 9 -7 10 -2 16 4 18 -2
~ноі> 1 2 2 14 9 3 13 -10 18 -3
~нств 1 3 4 -3 11 -3 16 2 18 3
~нсул 14 -2 18 5
~нту> 6 -2 7 -4 9 4 14 11 18 -6
~нув> 7 3 9 -3 18 4
~нувс 0 2 6 4 7 -3 8 -3 9 -5 14 2 15 -2 18 8
~нуит 2 2 3 -2 4 3 13 2 14 -2 18 3
~нула 9 21 16 -2 18 -10
~нуле 18 5
~нули 5 16 9 3 14 -4 18 -7
~нуло 2 2 7 -6 9 12 12 5 14 -2 18 -4
~нуть 0 -4 9 -2 11 6 14 -2 17 2 18 4
~нує> 5 2 12 -2 18 3
~нце> 1 3 5 -3 6 2 10 -6 12 3 18 8
~нці> 0 2 3 -2 4 4 14 -2 17 -2 18 8
~нців 0 2 3 -2 14 -2 18 8
~нціі 11 2 18 2
~нчик 10 4 14 -4 16 -4 18 8
~ншог 1 3 10 -2 14 -2 16 3 18 3
~ные> 18 4
~нька 2 2 3 3 6 -3 14 3
~ньки 9 5 14 -3 15 6 18 -3
~ньку 5 2 12 -2 18 2
~ням> 9 3 14 -2 18 2
~нять 14 -3 15 4 18 6
~няют 5 -3 8 -2 15 -2 16 6 17 -2 18 9
~няєт 4 2 9 -2 12 2 14 15 18 -9
~ніг> 16 4 18 -2
~ніи> 3 -2 5 2 7 6 8 -2 10 2 14 11 16 -2 17 -3 18 -8
~ніта 7 6 9 5 18 -4
~ніть 5 7 9 -2 11 -3 12 -3 14 -3 15 17 16 -2 18 -4
~ніх> 14 3
~ніхт 1 -2 8 -2 15 2 16 3 18 4
~нічи 1 10 8 4 14 -2 16 -6 18 -2
~нічо 6 -3 12 5 14 -2 18 6
~ніше 14 6 18 2
~нія> 13 2 18 3
~обак 5 3 12 -3 17 15 18 -5
~обал 14 -3 16 2 18 3
~обив 3 -14 9 2 10 4 16 2 17 -5 18 16
~обил 3 8 17 -2
~обит 0 -2 11 7 18 -2
~обле 6 -3 9 -2 12 5 14 5 18 3
~облу 14 2
~обот 18 4
~обра 0 -7 8 6 14 -3 18 8
~обри 2 3
~обро 0 2 10 2 13 -2 14 -2 16 -2 18 7
~обры 14 -2 15 3 18 2
~обрі 6 -3 14 4 16 4 18 -2
~обус 18 4
~обіл 3 -2 5 -2 6 3 14 -2 16 -2 18 4
~обіц 16 2
~ова> 0 2 14 15 15 -2 16 -4 18 -7
~оваг 4 2 18 2
~ован 0 4 4 -4 6 3 14 -2 16 2 18 2
~овго 0 2 5 -2 7 -2 12 3 14 -5 18 11
~овер 1 8 5 13 6 4 9 -2 11 -2 12 8 14 -2 15 2 16 -5 17 -2 18 -15
~овии 10 2 17 4 18 2
~овил 9 2 14 2 18 3
~овин 7 4 9 2 14 7 18 -3
~овит 4 -3 14 7 16 -2 17 2
~овка 13 3
~овле 0 -2 9 2 16 -2 18 3
~овні 8 -2 10 3 18 6
~ово> 1 2 7 2 9 2 16 -4 18 4
~овог 9 3
~овод 1 8 4 -2 9 3 10 -2 18 -2
~овор 3 -5 4 2 9 10 11 -2 12 5 14 -2 15 -3 18 -2
~овоі 6 -3 14 -3 15 6 16 2
~ову> 2 2 3 -2 6 11 10 -2 11 -2 14 -5 16 -3 17 -3 18 4
~овча 0 2 9 -2 14 -3 18 7
~ові> 6 11 7 -2 8 -2 14 -3 16 2 18 -2
~овід 1 3 4 -3 7 -2 9 4 11 -2 14 2 18 6
~овік 18 2
~овір 14 2
~ога> 7 3 9 -4 14 6 18 2
~оган 0 16 4 2 9 2 11 -8 13 6 18 -8
~ого> 5 -4 6 -3 8 -2 11 -2 12 6 13 -2 14 3 15 -2 16 3 18 6
~огол 9 3 18 -2
~огор 6 -8 14 17
~огро 16 7 17 -2
~огу> 4 2 9 -4 10 11 14 -5 16 4
~ода> 2 2 7 12 9 11 10 -2 14 -2 16 -2 18 -12
~одам 7 4 9 -3 12 5
~одах 1 -2 3 2 10 -2 14 2 16 15 18 -6
~одаю 14 5 16 -2 18 8
~оден 10 3
~оди> 2 -3 9 10 10 -2 11 9 16 -2 18 -5
~одил 0 2 5 2 12 -2 13 10 16 -2
~один 5 26 7 2 9 -2 12 -8 14 -2 18 -7
~одит 2 12 6 -2 7 -6 9 8 10 3 11 -2 12 3 13 -8 14 -3 16 2 18 -4
~одни 9 -3 10 2 11 2 13 -2 14 -2 18 5
~одно 1 3 7 2 11 3 16 -4
~одо> 9 4 16 2 18 -2
~одоб 14 -3 16 2 18 3
~одом 6 4 14 -2 16 -2
~оду> 2 -2 4 -2 7 -6 9 15 10 3 11 -3 16 2 18 2
~одят 6 4 12 9 14 8 16 -4 18 -10
~оді> 1 7 2 2 7 2 9 -4 14 -2 16 -5 18 6
~одів 9 -2 16 -5 18 11
~оект 10 3 14 -2 17 4 18 2
~ожа> 6 -9 14 14
~оже> 5 3 6 9 8 -2 12 3 14 -6 16 -2 18 3
~ожеж 1 -3 9 2 14 5 18 4
~ожен 1 2 9 2 18 2
~ожив 18 7
~ожли 4 -2 5 -2 7 -4 9 8 16 2 18 3
~ожна 4 -3 6 -5 8 3 14 3 18 3
~ожно 9 8 14 4 18 -6
~ожу> 0 4 8 -2 10 -3 18 7
~ожут 5 2 14 2 16 -6 18 7
~ожую 3 -3 11 2 18 6
~ожує 3 4 16 5 17 -2
~ожіт 5 2 9 2 10 2 11 -2 12 -2 14 -4 16 3 18 5
~оза> 2 4 10 -3 13 2 18 3
~озби 8 -3 14 -3 16 8
~озви 10 3 14 -2 17 4 18 2
~озет 2 4 10 3
~озир 6 5 7 -2 14 4
~озпо 1 3 4 -3 7 -3 9 4 11 -3 16 2 18 2
~озум 18 4
~озі> 7 2 14 12 18 -4
~озіб 12 2 18 2
~оказ 0 -2 11 2 13 2 14 3 16 -3 18 4
~окат 18 4
~оки> 1 -4 9 3 14 8 18 -3
~окин 9 -3 10 2 14 -2 18 5
~окла 14 6 18 2
~оку> 1 2 10 -2 16 4 18 4
~оків 9 -2 14 14 16 -2 18 -7
~олда 6 3 7 -3 13 2 18 4
~олем 5 3 18 4
~оли> 0 -3 2 5 6 -2 7 -6 9 12 10 2 12 2 13 -4 15 -2 16 -2 18 3
~олис 18 3
~олов 0 3 6 11 14 -4
~олог 14 -2 18 3
~олод 9 2 11 2 13 7 14 -3 16 -2
~олон 0 9 4 -5 7 -2 9 4 11 -4
~ольк 5 -5 9 8 12 -5 18 11
~олю> 6 3 7 -3 13 2 18 4
~ома> 1 -2 8 2 9 -2 14 -5 16 7 18 4
~оман 6 3 7 -3 13 2 18 4
~омат 10 3 13 -2 18 3
~оме> 9 17 11 -2 18 -7
~омоб 5 -2 6 3 9 2 14 -3 18 3
~омог 4 2 5 -3 7 2 9 4 12 3 13 -2 16 2 18 -2
~омож 5 2 9 2 10 2 11 -2 12 -2 14 -4 16 3 18 5
~омоф 2 -4 15 13 18 -4
~омпа 13 2 18 3
~ому> 5 -4 6 12 8 -2 11 -2 12 4 14 3 15 -2 16 -3 17 -2
~оміс 2 -2 9 -2 17 2 18 6
~оміт 18 4
~она> 3 4 4 17 6 -9 12 -2 14 -5 16 2 17 -5 18 3
~онед 9 3 12 4 18 -3
~они> 3 -10 10 5 17 -3 18 11
~онив 18 4
~онит 15 6 16 2 18 -3
~онка 7 -4 9 7 11 -2
~онно 14 -2 18 8
~онні 14 10 16 -3 18 -3
~оноч 17 10 18 -2
~онт> 7 3 14 -5 17 9 18 -3
~онта 7 37 9 -4 10 -2 14 5 15 -2 16 -2 17 -2 18 -23
~онту 6 -2 7 -4 9 4 12 3 14 11 18 -6
~ону> 0 -2 6 -5 10 2 14 5 17 4
~онуи 2 2 3 -2 4 3 13 2 14 -2 18 3
~онце 1 3 5 -3 6 2 10 -6 12 3 18 8
~оньк 2 2 3 2 5 2 6 -2 12 -2 18 3
~оня> 18 3
~оні> 1 2 5 2 6 -3 9 -3 14 6 18 5
~опал 11 7 14 -2 16 8 18 -6
~опер 6 -3 10 2 15 2 16 2
~опец 6 6 8 -3 18 3
~опла 9 4 11 2 16 2 18 -3
~опле 14 4 16 -2
~опну 5 15 7 2 9 -3 14 -2 18 -6
~опом 9 2 12 -2 13 -2 14 -4 16 4 18 5
~ора> 17 5 18 -5
~ораз 1 3 7 2 9 3 16 -3 18 -2
~орва 7 8 9 -2 14 -3
~орг> 3 -3 11 2 18 6
~орем 18 4
~ори> 7 2 9 -2 17 3 18 4
~орив 7 -3 9 9 11 -3 14 6 16 -2 18 -3
~орид 1 21 2 -2 7 2 9 -4 10 6 14 -2 16 -3 18 -9
~орик 2 2 18 5
~орит 1 3 4 2 10 -2 12 4 13 6 16 -2 18 -5
~орищ 1 6 5 3 7 6 9 -2 10 -6 14 -3 18 -2
~орка 1 -8 2 7 13 5 18 -2
~орог 10 13 18 -4
~орож 6 -8 14 25 16 -2 17 -2 18 -5
~ороз 2 3 6 -2 9 -2 10 -4 13 5 14 8 16 -2
~ору> 5 -2 9 2 18 3
~орщи 3 -5 9 2 16 2 17 -2 18 6
~орят 1 2 9 12 10 2 11 -3 18 -5
~оряч 9 13 11 -2 18 -5
~орі> 1 10 2 -3 5 -2 6 -2 7 19 9 -6 10 8 11 -2 12 -2 13 -2 14 3 15 10 17 -2 18 -27
~орів 3 -5 15 -2 17 2 18 5
~орід 0 -2 4 -2 7 2 9 -2 16 9 18 -2
~оріж 6 -5 14 3 16 16 18 -6
~орік 4 -3 7 -3 9 -2 14 3 15 2 18 7
~оріл 1 8 4 -3 10 7 11 -3 18 -2
~осад 6 -2 10 4 14 -2 16 -8 18 9
~осві 10 2
~осен 2 2 3 3 6 -3
~осил 14 2 16 -2 18 5
~осим 9 3 11 -3 12 3 14 14 15 -2 16 -5 18 -7
~осип 14 -3 15 8 16 14 18 -11
~оск> 14 -2 18 8
~ослу 2 -2 9 -2 14 2 18 3
~оста 3 2 9 4 12 -2 14 2 16 -2 17 -2 18 5
~осто 1 -2 8 2 9 -3 14 3 16 -2 18 4
~ості 10 3 12 2 13 -2
~ось> 0 2 1 11 3 -5 4 2 5 -2 6 4 9 -2 10 -5 14 -3 15 -2 16 4 17 -3
~ося> 7 -3 9 -4 11 2 13 -2 14 3 18 10
~осі> 1 -3 9 2 12 4 16 -3 18 4
~отве 0 -7 8 6 14 -3 18 8
~отел 11 14 12 -2 18 -5
~ото> 14 5 16 -2 18 8
~отоп 7 3 14 3 16 -3
~отрі 4 3 11 -2 14 2 16 -2 18 2
~оту> 18 4
~отуа 6 -3 7 -2 14 9 18 2
~отік 7 4 9 3 14 -3
~отім 0 3 16 2
~офар 8 -2 14 21 18 -8
~офон 2 -4 15 13 18 -4
~охи> 15 5 18 -3
~охил 6 -6 14 19 18 -5
~оча> 6 -3 11 2 16 2 18 3
~очит 0 3 14 -2 18 3
~очка 10 7 18 -3
~очі> 1 15 9 -2 10 -3 12 -3 14 -8 15 -2 16 -3 17 19 18 -6
~ошу> 0 -2 7 -6 9 5 11 2 14 2 16 -3 17 -2 18 9
~ояк> 11 4 13 -2
~ояла 7 2 9 -3 18 2
~оясн 9 2 14 -3 18 5
~оять 18 6
~оіде 14 2
~оіть 5 9 7 -3 9 3 12 -2 14 15 16 -2 18 -15
~оіха 4 -4 16 2 18 10
~пав> 4 17 6 -12 14 -2
~пада 5 -2 6 10 7 -2 10 7 12 4 14 -2 16 -4 18 -6
~паде 6 9 18 -4
~пала 2 3 4 11 6 -2 14 -2 18 -2
~пале 10 -2 11 6 12 2 14 8 16 -2 18 -8
~пали 1 -2 3 2 7 -10 9 3 14 8 16 2 18 4
~палю 2 -3 11 8 12 -2 13 3 18 -2
~панд 4 -3 15 2 18 2
~пані 13 2 18 3
~пара 5 -5 12 -5 18 15
~парк 4 -4 6 2 7 10 9 -2
~пах> 6 -10 9 3 13 -2 14 -4 16 19 18 -3
~пає> 18 -2
~пер> 0 -3 18 5
~пере 2 3 3 -3 4 -2 6 -4 9 -2 10 11 12 -2 14 -2 16 4 18 2
~петч 9 7 11 -2 12 5 18 -3
~пець 6 6 8 -3 18 3
~пила 14 2
~пиня 4 2 7 2 12 2 14 -2
~писа 0 2 3 -2 14 2 16 -2 18 7
~пита 1 -3 9 3 14 -2 16 2 18 2
~пить 0 7 12 2 14 2 18 -3
~пишу 2 2 18 5
~пла> 11 2
~плав 7 7 9 -2
~план 1 -13 5 2 9 -2 12 -2 14 17 18 7
~плат 7 -2 9 6 16 2 18 -2
~плач 2 -2 9 -2 11 2 14 2 18 2
~плен 14 4 16 -2
~плив 18 4
~плит 0 5 2 -3 6 -3 9 -2 10 -3 13 2 14 17 16 -2 18 -5
~плят 7 2 14 7 17 -2
~пнул 5 15 14 -2 18 -6
~поби 3 -6 10 4 16 2 17 -6 18 10
~пова 4 2 18 2
~пове 1 8 5 13 6 4 9 -2 11 -2 12 8 14 -2 15 2 16 -5 17 -2 18 -15
~повн 1 2 7 3 9 -4 16 8 18 -3
~пові 1 2 4 -3 7 -2 9 4 11 -2 18 5
~пога 0 16 4 2 9 2 11 -8 13 6 18 -8
~погр 3 9 11 2 17 -3
~подо 14 -3 16 2 18 3
~поді 18 4
~поже 1 -3 9 2 14 5 18 4
~поза 2 4 10 -3 13 2 18 3
~пока 0 -2 6 -3 13 2 14 3 18 5
~поле 5 3 18 4
~помо 9 5 12 -2 13 -2 14 -4 16 4 18 3
~помі 18 4
~поне 9 3 12 4 18 -3
~попе 6 -3 10 2 15 2 16 2
~поса 6 -2 10 4 14 -2 16 -8 18 9
~поси 9 -2 16 12 18 -2
~посл 2 -2 9 -2 14 2 18 3
~пост 9 5 10 3 13 -2
~потр 4 3 11 -2 14 2 16 -2 18 2
~поті 0 3 16 2
~пофа 8 -2 14 21 18 -8
~похи 6 -6 14 19 18 -5
~почк 10 9 18 -4
~пояс 9 2 14 -3 18 5
~прал 2 19 9 -3 16 -2 18 -6
~прац 7 -2 10 3 12 4 13 3 14 -3 18 -3
~пред 0 -2 9 7 10 2 14 -3 17 4 18 -2
~приб 6 5 7 3 8 -2 9 -4 16 8 18 -5
~прии 10 7 18 -2
~прин 14 -3 15 4 18 6
~прип 4 -4 6 3 14 -2 16 2 18 4
~про> 6 2 7 -11 9 14 11 -2 13 2 14 3 16 -2 18 2
~пров 1 9 4 -2 6 3 10 -2 18 -2
~прое 10 2 14 2 17 4
~прож 18 7
~прок 4 14 9 -4 14 -3 18 -2
~прор 7 6 9 7 11 -3 14 5 16 -2 18 -4
~прос 9 2 11 -3 12 3 14 13 15 9 16 -6 18 -12
~прот 7 4 9 3 14 -3
~проч 10 2 18 3
~прош 0 -2 7 -6 9 5 11 2 14 2 16 -3 17 -2 18 9
~проі 4 -4 5 -2 6 -4 12 5 14 3 18 8
~птом 7 -2 14 5 18 2
~пуст 5 5 11 5 13 -2
~пчик 4 17 6 -13
~пято 12 2 18 6
~пів> 5 14 18 -8
~під> 1 11 6 3 7 40 9 -13 10 -2 14 -6 15 -2 16 -2 18 -22
~підв 0 -5 2 -3 5 -2 7 -2 9 2 10 -2 14 4 15 -2 16 4 17 -2 18 13
~підл 7 2 9 -4 14 5 16 4
~підп 0 2 1 -3 10 -2 13 2 14 -3 16 3 18 4
~підт 9 3
~піді 5 -3 8 7 10 -2 14 4 16 3
~пізн 18 4
~післ 1 -2 7 -10 8 2 13 -2 14 14 18 2
~пішо 1 3 2 3 10 -3 14 -3 16 -3 18 10
~равм 14 2 16 -6 18 7
~раді 11 2
~разд 8 6 14 -3 18 2
~разо 7 2 16 -4 18 3
~разу 9 4 18 -3
~разі 16 3
~раио 10 3 14 -2 17 4 18 2
~рако 7 5 9 3 18 -4
~ралк 2 8 13 -2 18 -2
~раль 1 2 2 13 9 -3 13 3 18 -5
~ран> 7 2 9 3 18 -2
~рана 7 -3 9 7
~ранк 3 -4 14 -2 17 15 18 -4
~ранн 6 -3 16 2
~ранц 18 4
~рапт 7 -2 14 5 18 2
~рати 5 4 6 5 7 8 8 -2 14 -3 16 -4
~рафо 3 -3 18 7
~раху 0 -2 9 -8 10 2 11 6 14 -2 18 5
~рацю 7 -2 10 3 12 4 13 3 14 -3 18 -3
~раше 9 -3 10 2 14 -2 18 5
~рашн 10 2
~раща 0 -7 8 6 14 -3 18 8
~раін 18 4
~рба> 14 4
~рбув 8 -2 14 12 18 -3
~рвал 7 12 9 -6 14 -3
~рван 8 6 14 -4
~рдит 12 -2 16 7
~реаг 18 3
~реба 8 -2 10 2 14 22 16 -10 18 -4
~рева 6 -2 10 4 14 -2 16 -8 18 9
~рево 6 3 14 10 16 -10
~реві 0 2 9 4 13 -2
~рего 3 -5 10 8 15 -2 18 2
~редз 11 -3 18 7
~реди 5 6 12 2 14 -2 15 2 18 -3
~редс 10 3 14 -2 17 4 18 2
~реду 0 4 9 7 10 -3 16 -4 18 3
~режи 18 4
~рез> 4 -4 5 -2 6 4 7 2 8 -2 9 5 11 -2 18 5
~реи> 1 15 5 -2 8 -3 14 -4 18 2
~рекр 7 3 9 -3
~рем> 18 4
~ремо 6 -2 7 -2 9 4 10 -2 12 2 14 13 17 7 18 -10
~рене 4 -3 15 2 18 2
~рера 0 -2 11 7 18 -2
~реть 10 3
~реті 9 7 11 -4 12 2 14 -2 18 2
~рея> 11 6 17 -2 18 -2
~реі> 11 4
~ржав 7 -8 9 12
~риби 16 3 18 -2
~рив> 7 6 9 11 11 -3 14 -6 16 -2 18 -2
~рива 7 5 12 -3 15 3 18 2
~ригн 7 -2 14 5 18 2
~ридо 1 21 2 -2 7 2 9 -4 10 6 14 -2 16 -3 18 -9
~ризу 18 4
~рии> 2 3
~рииш 10 7 18 -2
~рик> 10 8 18 -5
~рики 2 2 17 2 18 4
~рила 14 11 18 -6
~рили 6 -3 16 2 18 6
~рима 1 -3 6 9 8 6 9 -2 10 -2 14 -5 15 -2 16 -3 17 9 18 -2
~ринк 13 2 18 3
~ринь 15 5 18 -2
~риня 14 -3 15 4 18 6
~рипа 4 -4 6 3 14 -2 16 2 18 4
~рипл 14 8 17 -2
~рити 4 2 9 -2
~рить 1 3 2 7 10 -4 13 7 15 -7
~ричи 3 4 4 3 5 5 9 -2 12 -2 18 -2
~рищі 1 6 7 6 9 -2 10 -6 14 -3
~рка> 1 -7 6 4 9 2 13 14 14 8 18 -12
~рки> 0 2 13 -2
~рков 4 -4 6 3 14 -2 16 2 18 4
~рмін 9 2 18 3
~рнен 6 -3 16 2 18 6
~рнув 7 -2 14 5 18 2
~роби 0 -2 11 6 18 5
~робл 6 -3 12 5 14 -2 18 6
~робо 18 4
~рово 1 8 10 -2 18 -3
~рові 7 -2 8 -2 9 2 14 -2 16 2 18 4
~рого 0 2 10 2 13 -2 14 -2 16 -2 18 6
~роди 5 2 12 -2 18 2
~роек 10 3 14 -2 17 4 18 2
~рожа 6 -9 14 14
~рожи 18 7
~рожу 9 -2 14 3 16 3 17 -3 18 5
~роз> 2 4 10 -3 13 2 18 3
~розб 8 -3 14 -3 16 8
~розв 10 3 14 -2 17 4 18 2
~розе 2 4 10 3
~розп 1 3 4 -3 7 -3 9 4 11 -3 16 2 18 2
~розу 18 4
~розі 9 -2 10 -2 14 10
~роки 4 14 14 -3 16 -2 18 -2
~рокі 9 -2 14 14 16 -2 18 -7
~ром> 9 -2 14 7 16 5 18 -2
~рома 6 3 7 -3 13 2 18 4
~рорв 7 8 9 -2 14 -3
~рори 11 -3 14 8 16 -2 18 -2
~роси 9 3 11 -3 12 3 14 14 15 -2 16 -5 18 -7
~рост 3 2 9 -2 15 15 16 -2 17 -2 18 -6
~роту 6 -3 7 -2 14 9 18 2
~роті 7 4 9 3 14 -3
~рохи 15 5 18 -3
~рочи 0 3 14 -2 18 3
~рочн 18 4
~рошу 0 -2 7 -6 9 5 11 2 14 2 16 -3 17 -2 18 9
~рою> 10 -3 13 5 18 3
~роі> 18 4
~роід 14 2
~роіх 4 -4 16 2 18 10
~рсі> 1 11 6 7 9 -2 10 2 14 -3 16 -5
~ртал 1 3 16 -4 18 3
~ртаю 3 2 10 -2 18 6
~ртир 0 5 7 -3 8 9 9 4 10 -2 14 -6 17 2
~руба 9 2
~руби 0 3 7 -2 9 9 13 -2 14 5 18 -7
~рубу 7 6 14 -2
~руги 9 -2 12 3 14 -2 18 6
~рудн 7 -4 12 3 16 4
~руль 6 3
~румо 2 2
~руть 7 2 9 -3 18 2
~рхам 5 16 18 -10
~рху> 5 -2 7 2 9 -2 12 4 16 -2 17 18 18 -15
~рце> 17 2 18 4
~рщик 3 -5 9 2 16 2 17 -2 18 6
~рыи> 14 -2 15 3 18 2
~ряд> 3 -5 5 2 12 -2 15 -2 18 7
~рять 1 2 10 2 14 -2 17 9 18 -5
~рях> 14 -3 15 19 18 -8
~ряча 9 6
~ряче 9 16 11 -3 18 -5
~рячо 11 13 14 -2 18 -6
~рібн 4 3 11 -2 14 2 16 -2 18 2
~рів> 3 -5 15 -2 17 2 18 5
~рід> 0 -2 4 -2 7 2 9 -2 16 9 18 -2
~ріжк 14 -2 16 16 18 -6
~різа 6 -2 14 4 16 3 18 -2
~різк 14 -3 18 6
~різь 3 3 14 2 17 -2 18 4
~ріин 6 -3 9 2 14 5 16 -2
~рік> 4 -3 7 -3 9 -2 14 3 15 2 18 7
~ріла 1 7 4 -3 10 8 11 -3
~рісн 5 -2 9 20 10 -2 12 5 16 -2 18 -11
~річк 1 3 5 -3 6 2 10 -6 12 3 18 8
~ріше 1 -3 10 2 18 4
~ріщи 2 -10 6 4 14 2 15 14 18 -4
~ріє> 1 9 6 -2 13 2 14 14 16 -8 18 -6
~сад> 6 5 8 -3 14 9 18 -2
~сади 6 -2 10 4 14 -2 16 -8 18 9
~саду 6 4 14 -4
~саит 14 6 18 2
~сала 0 3 3 -2 14 -3 18 5
~саме 14 -2 17 -2 18 13
~само 3 -4 17 6 18 3
~сано 14 6 18 2
~сают 6 -3 16 6
~свят 3 -2 8 4 18 4
~світ 1 4 9 -2 10 21 12 2 14 -6 15 -2 16 -2 18 -8
~сени 2 2 3 3 6 -3
~сере 0 4 5 7 10 -3 12 2 14 -2 16 -4 18 3
~серц 17 2 18 4
~силк 14 2 16 -2 18 5
~силь 3 -4 4 2 9 2 15 -2 18 4
~симо 1 -2 5 9 9 2 11 -3 12 3 14 9 15 -2 16 -5 18 -9
~сипа 4 -2 6 5 7 -11 9 2 14 10 18 -2
~сить 6 -9 9 3 16 11 18 -2
~сифо 9 4
~ска> 9 2 10 2 11 -2 14 3 16 3
~скар 18 4
~скла 7 -5 9 11 14 -4 16 5 18 -4
~скло 6 8 8 -3 16 5 18 -4
~скри 2 8 14 9 15 -3 17 -2 18 -3
~скрі 3 3 14 2 17 -2 18 4
~сла> 2 -3 4 -3 6 4 15 2 18 2
~слаб 9 4 18 -2
~слиз 9 -2 14 -2 16 18 18 -8
~слов 6 11 14 -2 16 -2 17 2 18 -2
~слуг 2 -2 9 -2 14 2 18 3
~сля> 1 -2 7 -10 8 2 13 -2 14 14 18 2
~смер 12 -2 16 7
~смор 0 -2 4 -2 7 2 9 -2 16 9 18 -2
~сміт 1 9 4 -2 9 6 14 -2 16 10 18 -10
~сміх 0 3 16 2
~снен 18 5
~сном 6 12 14 6 18 -9
~снув 18 5
~снул 5 -2 9 20 10 -2 12 5 16 -2 18 -11
~сні> 5 2 12 -2 18 2
~сніг 16 5 18 -2
~соба 5 3 12 -3 17 15 18 -5
~солд 6 3 7 -3 13 2 18 4
~сонц 1 3 5 -3 6 2 10 -6 12 3 18 8
~спал 2 3
~спет 9 7 11 -2 12 5 18 -3
~спла 2 -2 9 -2 14 2 18 3
~спод 14 -3 18 7
~сроч 18 4
~став 1 2 5 -3 9 -2 10 -3 16 -3 17 3 18 10
~стал 7 -3 9 -4 14 5 18 10
~стан 0 -2 4 -3 6 -2 14 11 15 2 16 -3 18 2
~стар 7 5
~стаю 3 3 14 2 17 -2 18 4
~ство 3 -5 15 -2 17 2 18 5
~стві 1 3 4 -3 11 -3 16 2 18 3
~стел 2 -2 6 2 7 9 14 13 18 -10
~сти> 7 -5 9 11 14 -2 18 -2
~стин 0 2 3 -2 6 -5 14 4 18 4
~сто> 2 -2 9 -2 10 7 14 -3 17 4
~стов 6 -11 16 12
~стом 18 3
~стор 2 2 18 5
~стоя 7 4 9 -3 11 3 13 -2 14 5 18 2
~стоі 1 -2 5 7 7 -3 8 2 12 -2 14 10 16 -3 18 -7
~стра 9 -3 10 4 14 -2 18 4
~стро 7 -2 8 -2 9 4 14 -3 15 16 18 -6
~стру 2 2
~стря 5 9 18 -6
~сть> 1 20 10 -3 14 -4 16 3 18 -8
~стя> 1 -3 5 2 12 -3 14 -2 16 9 18 3
~стіи 10 3 12 2 13 -2
~стіл 6 4 18 3
~стін 3 -2 6 7 9 -3 10 -2 11 -2 14 12 15 -2 16 10 18 -15
~суди 3 -5 15 -2 17 2 18 5
~судо 11 2 13 4
~суль 14 -2 18 5
~сусі 1 11 2 -2 7 2 9 -3 11 2 12 -2 13 -2 14 -3 15 -2 16 -3 17 5
~сухе 1 -3 16 8 18 -3
~сфал 14 7 18 -2
~сход 1 -2 3 2 9 2 10 -2 12 3 16 12 17 -2 18 -6
~схож 4 3 7 2 16 -2
~счет 14 3 16 -2
~ська 7 2 9 -3 18 2
~сьог 3 2 10 -2 18 6
~сьом 5 -2 9 6 11 -2 12 5 18 -4
~сять 15 2 18 2
~сяць 7 -2 9 8 18 -3
~сяця 2 -2 9 2 18 2
~сяял 5 3 12 -3 14 -2 18 7
~сів> 6 -4 14 4
~сід> 3 -8 10 4 17 -2 18 10
~сіда 1 5 5 -3 10 -6 12 3 18 7
~сіди 11 2 14 -2 17 10 18 -4
~сідк 3 7 4 2 14 2 16 -2 17 -2 18 -3
~сідн 0 2 3 -2 4 2 17 -2 18 3
~сіді 1 13 4 -2 7 2 9 -2 11 2 13 -2 14 -2 17 3 18 -7
~тава 1 3 5 -3 6 2 10 -6 12 3 18 8
~тави 10 2 17 4 18 4
~таз> 7 3 9 9 18 -5
~таза 7 4 9 -3
~так> 7 -10 10 6 14 10
~тала 10 2 18 3
~тали 1 3 16 -4 18 3
~тало 7 -3 9 -4 14 4 16 -2 18 12
~там> 1 2 5 2 8 -2 9 2 18 2
~тами 3 -5 9 2 16 2 17 -2 18 6
~тан> 7 38 9 -4 14 -3 16 -2 18 -20
~танн 1 -3 9 3 14 -2 16 2 18 2
~тано 0 -2 4 -3 9 2 14 6 15 3 16 -2 18 3
~танц 11 2 14 4 16 -3 18 3
~тані 6 -3 14 8
~тар> 10 7 18 -3
~таре 1 -2 11 9 15 3 17 -2 18 -3
~тари 14 3
~таю> 3 -2 8 4 18 4
~таюс 3 2 10 -2 18 6
~тают 3 2 10 -2 15 15 16 -2 17 -2 18 -2
~твет 0 -7 8 6 14 -3 18 8
~тво> 3 -5 15 -2 17 2 18 5
~тві> 1 3 4 -3 11 -3 16 2 18 3
~теж> 11 3 18 2
~теи> 6 6 12 5 16 -2
~тел> 11 15 12 -2 18 -5
~теле 2 2 3 -2 4 3 13 2 14 -2 18 3
~телі 6 -2 7 11 18 -4
~темн 1 2 5 -3 6 2 10 -4 12 3 18 7
~тепе 0 -3 18 5
~тепл 7 -2 11 2 14 8 18 -2
~тер> 5 3 18 3
~терм 11 2 18 2
~тече 2 2 7 3 9 3 10 -2 13 4 18 -3
~тижд 7 -2 9 10 11 9 14 -2 18 -10
~тии> 12 5
~тила 9 8
~тина 0 8 3 -3 4 5 5 2 14 -8 18 2
~тинс 1 3 4 -3 11 -3 16 2 18 3
~тину 3 2 14 3
~тири 7 -7 8 -2 9 8 17 2
~тиру 0 15 8 12 9 -2 11 -7 14 -6 18 -6
~тирі 0 -6 7 3 11 5 17 2 18 5
~тиск 7 -2 9 4
~тися 1 -2 6 -4 7 -3 9 4 14 7 16 -6 18 9
~тить 5 -4 12 7 13 9 14 -2 18 -5
~тка> 2 2 6 -5 14 15 16 -2 18 -4
~тки> 7 -5 9 12 18 -5
~тку> 0 -2 9 -2 10 2 14 7 17 4 18 -3
~тла> 0 17 1 5 9 -2 11 -8 18 -6
~тлен 10 2
~тло> 5 4 10 6 12 -4 18 -2
~тніх 14 3
~тобу 18 4
~товп 6 -11 16 12
~тоді 2 2 14 -2 18 8
~ток> 14 2
~толо 18 3
~том> 3 -2 7 -2 8 3 9 -2 14 3 16 -2 18 6
~тома 10 3 13 -2 18 3
~томо 5 -2 6 3 9 2 14 -3 18 3
~тому 6 8 12 3 14 -3 18 2
~тонн 14 5 16 -3 18 3
~топл 14 4 16 -2
~тори 2 2 18 5
~торк 2 8 13 -3 18 -2
~торі 4 -3 7 -3 9 -2 14 3 15 2 18 7
~тось 3 -4 4 2 5 -2 17 -2 18 13
~тояк 7 5 9 -2 11 3 13 -2
~тоят 18 6
~тоі> 0 3 1 -2 8 2 9 -2 10 2 14 -4 17 2 18 6
~тоіт 5 9 7 -3 9 3 12 -2 14 15 16 -2 18 -15
~тра> 8 -2 14 -2 16 5 18 3
~трав 16 5
~траф 3 -3 18 7
~траш 9 -3 10 4 14 -2 18 4
~треб 8 -2 10 2 14 22 16 -10 18 -4
~трет 9 7 11 -4 12 2 14 -2
~три> 2 3 7 3 10 -2 18 4
~трив 7 4 9 -2 18 4
~трик 10 12 18 -6
~трим 1 -2 6 9 8 7 15 -2 16 -2
~тров 7 -2 8 -2 9 2 14 -2 16 3 18 4
~трот 6 -3 7 -2 14 9 18 2
~трох 15 5 18 -3
~труб 0 2 9 12 13 -2 14 6 18 -8
~трум 2 2
~тряг 5 9 18 -6
~тріб 4 3 11 -2 14 2 16 -2 18 2
~тріс 5 -2 9 20 10 -2 12 5 16 -2 18 -11
~тріщ 2 -10 6 4 14 2 15 14 18 -4
~ття> 7 -5 9 5 16 11 18 -4
~ттєп 1 10 4 -2 18 -2
~туар 6 -3 7 -2 14 9 18 2
~тука 5 5 6 5 12 -2 14 -6 17 7 18 -3
~турк 6 5 14 -4
~тут> 5 2 12 -3 15 2 16 -4 18 8
~тці> 11 3 18 3
~тчер 9 7 11 -2 12 5 18 -3
~тчик 1 -2 10 2 14 3 15 3 16 -3
~тьом 10 3
~ться 0 2 2 7 4 3 5 -3 6 4 10 2 15 5 16 -4 18 -15
~тягн 5 9 12 -3 13 6 18 -7
~тяжк 1 3 4 -3 11 -3 13 7
~тям> 9 3 14 -3 18 3
~тять 16 2
~тєпр 1 10 4 -2 18 -2
~тіи> 9 10 11 -4 18 -4
~тіин 10 3 12 2 13 -2
~тік> 7 5 14 -2
~тіка 0 2 4 2 9 5 13 -2 18 -2
~тіл> 6 4 18 3
~тіло 18 5
~тім> 0 2 9 -3 12 2 14 -2 18 6
~тіна 6 10 14 18 16 -4 17 -2 18 -9
~тіни 10 -2 12 2 14 -5 16 18 18 -8
~тіно 3 2 4 3 9 -2
~уар> 14 4
~уаро 14 8 18 -3
~уарі 7 -2 16 -2 18 6
~уба> 9 2
~уби> 0 2 1 21 7 -2 9 7 10 -2 13 -2 15 -2 16 -2 17 -2 18 -13
~убу> 7 6 14 -2
~увал 3 9 9 -6 17 -2
~уват 7 -5 8 -2 9 9 14 9 16 -6
~увач 7 2 9 2
~уває 0 2 7 3 9 -3 13 -2
~увся 0 2 6 4 7 -3 8 -3 9 -5 14 2 15 -2 18 8
~увім 0 -4 17 3 18 4
~уги> 2 -2 9 -2 14 2 18 3
~угим 9 -2 12 2 14 -2 18 6
~уде> 0 -3 9 3 10 2 12 2 13 3 14 -3 15 -2 16 5 18 -2
~уден 10 4
~удив 3 -5 15 -2 17 2 18 5
~удин 6 2 7 -3 9 4 11 -3 18 4
~удом 11 2 13 4
~удую 0 2 3 -2 4 2 17 -2 18 4
~удь> 9 3 10 2 11 -2 14 -4 16 3 18 4
~уже> 0 -3 5 10 7 -4 8 3 12 -5 14 -8 16 2 17 2 18 7
~уите 3 -2 4 2 14 9 18 -2
~укат 6 5 14 -4
~укаю 14 -2 17 9
~ула> 9 19 10 -2 16 -2 17 -2 18 -3
~уле> 18 5
~улис 5 15 14 -2 18 -6
~уло> 2 2 12 5 16 -2 18 3
~ульг 18 3
~ульк 6 3
~ульт 14 -2 18 5
~уляє 9 2 14 11 16 -10
~умен 14 2 18 2
~умом 2 2
~умін 18 4
~унок 0 -2 9 -4 10 2 11 6 14 -2 18 2
~уніт 7 6 9 5 18 -4
~упав 18 3
~упил 14 2
~упин 3 2 4 2 12 2 14 -2
~уран 18 4
~урка 6 6 14 -5
~урул 6 3
~уряд 3 -5 5 2 12 -2 15 -2 18 7
~усе> 7 2
~усер 5 12 14 -2 18 -4
~усим 1 -2 14 2 18 2
~усмі 0 3 16 2
~уся> 1 2 5 2 7 3 8 -2 9 -3 11 -2 12 4
~усід 1 11 2 -2 7 2 9 -3 11 2 12 -2 13 -2 14 -3 15 -2 16 -3 17 5
~ути> 8 4
~уть> 0 8 1 -2 6 -2 7 -4 8 -2 9 19 10 -2 11 -5 12 -2 13 -2 14 -3 15 -2
~ухе> 1 -3 16 8 18 -3
~ухні 6 -2 7 3 18 3
~ущі> 1 2 6 -2 10 4 14 -2 16 -7 18 8
~ують 0 2 3 -4 8 3 14 -3 17 -2 18 8
~уємо 2 -2 7 19 9 -3 18 -6
~фаль 14 7 18 -2
~фарб 8 -3 14 23 16 -2 18 -8
~фаса 6 -7 14 4 16 12 18 -4
~фки> 1 2
~фом> 3 -3 7 -2 18 7
~фон> 2 -4 9 2 15 12 18 -5
~фону 2 2 3 -2 4 3 13 2 14 -2 18 3
~фото 14 5 16 -2 18 8
~фта> 4 2 5 27 10 7 12 -14 14 -2 16 -4 17 -2 18 -8
~фті> 5 4 10 -2 12 7 18 -2
~хами 5 16 18 -10
~хати 0 2 1 7 4 -5 9 2 14 -2 18 6
~хаєт 4 3
~хвор 1 3 4 -3 11 -2 16 2 18 3
~хили 6 -2 14 16 16 -2 18 -5
~хлоп 4 15 5 12 6 -7 8 -3 18 -4
~хмар 5 3 18 4
~хне> 0 4 9 3 10 -2 18 -2
~хнув 0 2 16 2
~хні> 6 -2 7 3 18 3
~ховк 13 3
~хода 1 -2 3 2 7 2 9 -3 10 -2 12 3 16 13 18 -6
~ходи 6 -2 7 -5 9 8 10 3 11 -2 12 5 14 -3 16 2 18 -3
~ходо 6 4 14 -2 16 -2
~ходу 14 4 16 -2 18 4
~ходя 6 5 12 5 14 9 16 -2 18 -9
~ході 16 -4 18 8
~хоже 4 3 7 2 16 -2
~холо 9 5 11 2 13 8 18 -4
~хоча 6 -3 11 2 16 2 18 3
~хтар 10 9 18 -3
~хто> 10 -2 14 -2 16 2 18 10
~хтос 3 -4 4 2 5 -2 17 -2 18 13
~хува 9 -6 18 6
~хуно 0 -2 9 -4 10 2 11 6 14 -2 18 2
~хідн 8 3 9 -2 14 6 17 8 18 -5
~цегл 14 -2 16 3
~цює> 7 -2 10 3 12 4 13 3 14 -3 18 -3
~цяли 7 2 16 2
~ців> 0 2 3 -2 14 -2 18 8
~ціни 3 2 16 -2 17 -2 18 9
~ція> 9 2 16 -3 17 6 18 3
~ціі> 1 -11 11 2 14 2 16 -2 18 13
~чав> 0 3 16 2
~чала 6 2 14 -3 18 7
~час> 0 2 13 -2
~част 0 2 2 -2 3 -2 6 -5 9 -2 10 4 12 5 14 4
~чать 17 9 18 -4
~чезн 7 -2 9 2
~чека 5 2 7 -2 8 -2 9 4
~чер> 9 3 12 5 18 -5
~чере 4 -4 5 -2 6 4 7 2 8 -2 9 5 11 -2 18 5
~черу 18 4
~чері 7 -2 9 2 10 2
~чик> 1 -2 4 16 6 -12 14 2 15 3 16 -3
~чика 6 -2 10 4 14 -2 16 -8 18 9
~чили 0 -4 9 7 14 -2 16 -2 18 5
~чиль 0 -2 14 3 18 6
~чим> 1 10 8 4 14 -2 16 -6 18 -2
~чини 5 3 7 -2 8 -3 9 2 14 -2 16 3 18 3
~чиня 5 -3 8 -2 14 14 17 -2
~чист 16 2
~чита 10 2 18 3
~чить 0 2 3 3 4 2 5 4 7 -4 9 2 10 -2 12 -3 14 6 18 -5
~чка> 10 6 13 5 14 -3 18 -3
~чку> 1 3 5 -3 6 2 10 -6 12 3 18 8
~чні> 7 2 18 3
~чого 6 -3 7 -2 12 5 14 -2 18 6
~чок> 7 -2 9 7 14 -3 18 7
~чоло 18 2
~чому 6 2 18 5
~чора 17 5 18 -4
~чорн 1 30 14 -5 15 -2 17 -2 18 -9
~чуєм 2 -2 9 -2 14 2 18 3
~чір> 14 -2 18 4
~шано 8 -2 10 3 18 6
~шафк 1 2
~швид 18 12
~шене 1 -3 10 2 18 4
~шенн 10 2 14 -2 18 2
~шина 2 -2 9 -3 13 14 18 -4
~шини 2 13 13 -10 16 -2 17 6 18 3
~шипи 0 7 18 -2
~шкан 0 2 3 -2 4 2 14 -3 18 10
~шкод 0 2 6 -5 7 -5 9 12 14 5 18 -5
~школ 2 2 3 3 6 -3
~шкір 2 4 10 -3 13 2 18 3
~шла> 9 -2 18 4
~шлан 0 2 7 3 9 -3
~шмат 16 2
~шно> 10 2
~шов> 1 2 2 2 10 3 14 -3 16 -4 18 8
~шого 1 2 10 -2 16 3 18 3
~шому 5 -4 12 4 14 3
~шост 1 -2 5 6 8 2 9 -2 10 2 14 -4 17 2 18 3
~штра 3 -3 18 7
~штук 6 5 14 -4
~шува 7 2 9 2
~шука 18 4
~шуть 2 2 18 5
~щали 0 -7 8 6 14 -3 18 8
~щаст 5 3 12 -3 14 -2 18 7
~щики 3 -5 9 2 16 2 17 -2 18 6
~щиро 8 6 14 -3 18 2
~щитк 2 2
~щито 2 4
~щить 1 -2 2 -11 6 3 15 17 18 -2
~щодо 9 4 16 2 18 -2
~щомі 2 -2 9 -2 14 2 18 3
~щоно 17 10 18 -2
~щось 0 3 1 15 3 -2 9 -2 10 -5 14 -3 16 7 17 -2 18 -8
~ываю 14 3 16 -3
~ьгав 18 3
~ька> 2 3 3 3 4 2 6 -2 9 -3 14 4 15 -2 18 2
~ьки> 6 3 8 2 14 -5 15 6
~ько> 9 6 14 -2 16 17 18 -11
~ьку> 5 -3 12 -7 16 -2 18 16
~ьнии 3 -2 4 3 14 -2 18 3
~ьник 0 -2 13 8 14 2 18 3
~ьно> 4 2 9 2
~ьног 12 2 14 8 18 -5
~ьноі 1 2 2 15 13 -10
~ьні> 13 10 18 -4
~ього 3 2 10 -2 18 6
~ьому 9 5 10 3 11 -2 18 -3
~ьств 3 -5 15 -2 17 2 18 5
~ься> 0 2 2 7 4 3 5 -3 6 4 10 2 15 5 16 -4 18 -15
~ювал 6 -2 14 -5 16 24 18 -7
~юдеи 2 2 5 2 7 -2 9 2 11 -2 18 5
~юди> 6 2 9 -2 10 -2 12 7 14 7 16 2 18 -8
~юдин 3 5 4 3 5 2 18 -5
~южа> 7 -2 9 3
~юся> 3 2 10 -2 18 6
~ють> 1 -2 2 -2 5 -3 9 -3 12 -2 13 -2 15 -3 16 10 17 20 18 -9
~ютьс 6 -2 8 -2 9 -2 12 -2 14 5 15 11 17 -2 18 2
~ючил 0 -4 9 8 14 -2 17 2 18 3
~ючит 14 17 18 -8
~юєть 11 8 18 -2
~яву> 0 3 3 -2 14 -3 18 5
~яжко 1 3 4 -3 11 -3 16 2 18 3
~якую 5 -2 8 4 13 -3 14 -7 15 -2 17 -2 18 16
~ялас 7 2 9 -3 18 2
~яли> 5 2 12 -3 14 -3 18 9
~яма> 14 14 18 -5
~ями> 16 9 17 2 18 -5
~янці 0 2 3 -2 4 2 17 -2 18 4
~ясне 18 5
~ясни 9 3 16 -3
~ятом 3 -2 6 7 8 3 9 -2 14 -3 16 -2 18 6
~ять> 1 16 5 -2 9 2 10 -3 11 -2 12 2 13 -2 14 4 17 -2 18 -8
~ятьс 9 3 14 -2 17 9 18 -4
~яць> 7 -2 9 8 18 -3
~яця> 2 -2 9 2 18 2
~яча> 9 6
~ячні 7 2 18 3
~яють 5 -3 8 -2 9 -2 14 -6 15 -2 16 14 17 -2 18 7
~яяли 5 3 12 -3 14 -2 18 7
~яємо 1 2 9 2 18 2
~яєть 4 2 9 -2 12 2 14 15 18 -9
~ємо> 2 -3 7 25 9 -2 10 -2 14 -2 16 -2 18 -5
~ємос 11 3 13 -2 18 4
~єпро 1 10 4 -2 18 -2
~єтьс 0 3 1 -2 2 11 4 6 5 -2 6 5 7 3 9 -3 10 4 11 3 13 -6 14 3 16 -3 17 -2 18 -18
~ібна 4 3 14 2 16 -2 18 2
~ібра 12 2 18 2
~іває 18 4
~івся 14 -2 16 -2 18 9
~ігти 6 6 8 -3 18 3
~ідал 1 5 4 -3 5 -3 10 -5 11 -3 12 2 18 10
~ідає 9 2 14 -2 15 5 16 -2 18 3
~ідва 0 -5 2 -3 5 -2 7 -2 9 3 10 -2 14 5 15 -2 16 6 18 8
~ідві 14 -2 16 -2 18 9
~ідда 6 4 18 3
~іде> 5 3
~іди> 11 2 14 -2 17 10 18 -4
~ідка 3 -2 4 3 14 3
~ідки 1 2 14 2 16 -3 18 4
~ідкл 0 -4 14 4 17 2 18 4
~ідкр 5 3 12 -3 15 4 18 -2
~ідло 7 2 9 -4 14 5 16 4
~ідни 8 2 16 2
~ідно 9 2 14 5 18 -3
~ідні 3 -2 8 2 9 -2 14 6 16 -2 17 7 18 -2
~ідпа 1 -3 10 -2 13 2 14 4 16 3
~ідпи 0 3 3 -2 14 -3 18 5
~ідпо 18 5
~ідто 18 3
~ідчи 8 -3 14 3 16 2
~ідь> 6 2 7 3 9 -2 18 2
~іді> 6 -3 16 2
~ідів 1 13 4 -2 7 2 9 -2 11 2 13 -2 14 -2 17 3 18 -7
~ідіз 5 -3 8 7 10 -2 14 4 16 3
~іжит 7 2
~ізат 6 -2 14 4 16 3 18 -2
~ізац 7 3 9 6 16 -5 17 5 18 -2
~ізд> 8 8 18 -2
~ізду 3 2 5 -4 9 -2 10 -2 14 7 16 -2 18 5
~ізді 7 -2 8 2 14 18 16 4 18 -15
~ізко 14 -3 18 6
~ізни 18 4
~ізоч 14 -3 18 8
~ізь> 3 3 14 2 17 -2 18 4
~іина 7 2 9 3
~іино 6 -2 10 3 12 2 13 -2 14 5
~іину 6 3 7 -3 13 2 18 4
~іись 7 2 9 -3 18 2
~ікає 0 2 4 2 9 5 13 -2 18 -2
~ікна 1 11 4 9 14 -3 18 -6
~ікно 18 7
~іла> 0 5 3 -2 4 -5 10 7 11 -3 14 -2 15 2
~ілас 1 5 14 6 18 -3
~ілка 12 4
~ілки 6 3 11 -3 14 -7 16 11
~іло> 18 4
~ільк 14 3
~ільн 4 2 18 3
~іля> 0 4 5 -3 6 -2 8 -2 10 7 11 -3 12 -6 14 6 16 -2 18 4
~ілян 0 2 4 2 17 -2 18 3
~ілі> 5 -2 6 3 9 2 14 -3 15 2 18 3
~імен 3 2 10 -2 18 6
~імкн 0 -4 9 -2 11 5 14 -2 17 2 18 4
~імна 7 9 8 -4 9 -2 14 4
~іна> 6 10 10 -2 14 17 15 -2 16 -3 17 -2 18 -6
~інах 7 2
~іни> 3 2 10 -3 14 15 15 -2 16 12 17 -3 18 -11
~інит 5 2 10 2 11 -2 16 -3
~інка 4 3
~іння 14 4 16 -2 18 2
~інов 9 2 18 3
~іною 3 2 4 3 9 -2
~інсу 15 2
~іншо 1 3 10 -2 14 -2 16 3 18 3
~іні> 5 16 12 -4 14 4 16 -4 18 -6
~іоск 14 -2 18 8
~ірва 6 2 7 5 8 5 9 -5 14 -5
~іржа 7 -8 9 12
~ірит 14 2 18 2
~ірка 9 4 18 -2
~ірою 2 4 10 -3 13 2 18 3
~іскр 2 6 13 3 15 -8
~ісля 1 -2 7 -10 8 2 13 -2 14 14 18 2
~існу 5 -2 9 20 10 -2 12 5 16 -2 18 -11
~істо 2 2 9 -2 10 2 14 -3 16 -2 17 3 18 6
~ість 1 20 10 -3 14 -4 16 3 18 -8
~ісяц 2 -2 7 -2 9 9
~ітаз 7 6 9 5 18 -4
~ітам 3 -5 9 2 16 2 17 -2 18 6
~ітаю 3 -2 8 4 18 4
~ітеи 6 6 18 2
~ітер 5 3 18 3
~іти> 16 -6 17 3 18 9
~ітил 9 8 10 -2
~ітла 1 6 18 -3
~ітле 10 2
~ітло 5 4 10 23 12 -4 14 -6 18 -5
~ітні 14 3
~іття 16 15 18 -6
~іттє 1 10 4 -2 18 -2
~іть> 1 -3 5 15 7 -3 8 -2 11 -4 12 -5 14 4 15 10 16 17 17 -3 18 -18
~ітям 14 -3 16 2 18 3
~іфт> 5 -5 9 -2 10 -2 12 38 14 -4 15 -2 16 -3 18 -11
~іфта 4 2 5 27 10 7 12 -14 14 -2 16 -4 17 -2 18 -8
~іфті 5 4 10 -2 12 7 18 -2
~іхат 4 -4 16 2 18 10
~іхну 0 3 16 2
~іхта 10 9 18 -3
~іхто 1 -2 8 -2 15 2 16 3 18 4
~іцял 7 2 16 2
~ічил 0 -2 14 3 18 6
~ічим 1 10 8 4 14 -2 16 -6 18 -2
~ічку 1 3 5 -3 6 2 10 -6 12 3 18 8
~ічог 6 -3 12 5 14 -2 18 6
~іше> 14 6 18 2
~ішен 1 -3 10 2 18 4
~ішов 1 3 2 3 10 -3 14 -3 16 -3 18 10
~ішув 7 2 9 2
~іщит 2 -11 6 3 15 15 18 -2
`;
