-- The script for wrk. Its arguments are the percentage of gets, the bytes of a value, and whether requests have a bucket.
local requests, last = {}, 0

function init(arguments)
  local hasBuckets = arguments[3] == "true"
  for i = 1, 50000 do
    local name, body = "get", string.format('%s"key":"key-%012d"', hasBuckets and '"bucket":"b",' or "", i % 10000)
    if math.random(100) > tonumber(arguments[1]) then
      local value = string.rep("0", tonumber(arguments[2]) - #tostring(i)) .. i
      name, body = "put", string.format('%s,"value":"%s"%s', body, value, hasBuckets and ',"ttl":0' or "")
    end
    requests[i] = wrk.format("POST", "/v1/requests/" .. name, {["Content-Type"] = "application/json"}, "{" .. body .. "}")
  end
end

function request()
  last = last % #requests + 1
  return requests[last]
end

function done(summary, latency)
  print(string.format("count %d seconds %f p50 %d p99 %d",
    summary.requests, summary.duration / 1e6, latency:percentile(50), latency:percentile(99)))
end
