-- The script for wrk. Its arguments are the request, sell or look, and the number of shops and of items.
local requests, last = {}, 0

function init(arguments)
  local keys = tonumber(arguments[2])
  for i = 1, 50000 do
    local sale = arguments[1] == "sell" and string.format(',"customer":%d,"count":1', math.random(100)) or ""
    local body = string.format('{"shop":%d,"item":%d%s}', math.random(keys), math.random(keys), sale)
    requests[i] = wrk.format("POST", nil, {["Content-Type"] = "application/json"}, body)
  end
end

function request()
  last = last % #requests + 1
  return requests[last]
end
