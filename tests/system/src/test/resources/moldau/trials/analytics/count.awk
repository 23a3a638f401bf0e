# Counts the generated log of AccessLogImportTest in the plainest way, to compare the dashboard with.
# The log is in order of time, and in the time zone of the dashboard.
BEGIN { FS = "\"" }
{
  split($1, head, /[][ :]+/); split($2, request, /[ ?]/); split($3, result, " ")
  if (request[1] != "GET" || result[1] != 200 && result[1] != 304 || request[2] ~ /\.(css|png)$/ || $6 ~ /bot/) next
  visitor = head[4] head[1] $6
  second = head[5] * 3600 + head[6] * 60 + head[7]
  if (!(visitor in last)) count["visitors"]++
  if (!(visitor in last) || second - last[visitor] > 1800) {
    split($4, referrer, "/")
    count["visits"]++; count["bounces"]++; pages[visitor] = 0
    count["source " (referrer[3] == "big.example" ? "" : referrer[3])]++
  } else {
    count["durationMs"] += 1000 * (second - last[visitor])
  }
  if (++pages[visitor] == 2) count["bounces"]--
  last[visitor] = second
  count["views"]++; count["page " request[2]]++; count["day " head[4]]++
}
END { for (name in count) printf "%s=%.0f\n", name, count[name] }
