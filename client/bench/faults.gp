# Draws where the messages go in the scenario one_slow, from the faults.dat of faults.cpp.
set terminal svg size 880, 480 font "Helvetica,15" background "white"
slow_from = 10; slow_to = 30  # s

# No attempt takes 1 s here, so block 3, modern with that limit, is the same as block 2.
array block = [0, 1, 2, 4]
array rule = ["no isolation", "classic", "modern", "strict"]
array origin = ["Java’s default", "Java 4.2.0’s rule", "Java 5.5.1’s rule", "sidestep’s rule"]
array effect = ["keeps using A", "avoids A for 30 s", "revisits A every 3 s", "rarely tries A"]
share(messages) = messages / (column(2) + column(3) + column(4))
colour_of_a(time) = time >= slow_from && time < slow_to ? 0xe8590c : 0x74a3c7

set xrange [0:60]; set yrange [0:1]
set lmargin at screen 0.18; set rmargin at screen 0.79
set style fill solid noborder
unset border; unset tics; unset key
set label "{/:Bold=19 Where messages go when one of three brokers is slow}" at screen 0.02, 0.95
set label "Each band is a broker’s share of the messages. Orange marks those that are delayed." \
  at screen 0.02, 0.895
set for [i = 1:3] label "{/=13 broker "."ABC"[i:i]."}" at 5, (i - 0.5) / 3 center front
set label "{/:Bold A is 600 ms late}" at (slow_from + slow_to) / 2, graph 1.17 center
set label "A has recovered" at (slow_to + 60) / 2, graph 1.17 center
set label "{/=12 sidestep’s implementation of each rule, at 120 sends a second in virtual time}" \
  at screen 0.02, 0.022
set for [time = slow_from:slow_to:slow_to - slow_from] arrow from time, screen 0.115 \
  to time, graph 1.3 nohead front

set multiplot
do for [row = 1:|rule|] {
  set tmargin at screen 0.94 - 0.17 * row; set bmargin at screen 0.795 - 0.17 * row
  if (row == |rule|) { set xtics 10 nomirror scale 0 format "%g s" }
  stats [slow_from:slow_to - 1][*:*] "faults.dat" index block[row] using 1:2 nooutput
  set label "{/:Bold ".rule[row]."}\n".origin[row] at screen 0.02, graph 0.65
  set label sprintf("{/:Bold %d slow sends}\n%s", STATS_sum_y, effect[row]) at graph 1.02, 0.65
  # Stacked bands: each covers the lower part of the previous one.
  plot "faults.dat" index block[row] using ($1 + 0.5):(1) with boxes lc "#e3ecf3", \
    "" index block[row] using ($1 + 0.5):(share($2 + $3)) with boxes lc "#b9d0e2", \
    "" index block[row] using ($1 + 0.5):(share($2)):(colour_of_a($1)) with boxes lc rgb variable
  unset label
}
unset multiplot
